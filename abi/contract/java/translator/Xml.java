// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of one of Maven's files. Attributes are left out, and entities are not expanded. */
record Xml(String name, String text, List<Xml> children, Place place) {
    private static final int MAX_BYTES = 4 << 20;
    private static final int MAX_DEPTH = 64;

    static Xml read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new BuildError(new Place(file.toString(), 1), "the file is larger than 4 MiB");
        }
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        try (InputStream in = Files.newInputStream(file)) {
            XMLStreamReader reader = factory.createXMLStreamReader(in);
            while (!reader.isStartElement()) {
                reader.next();
            }
            return element(reader, file, 0);
        } catch (XMLStreamException e) {
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNumber());
            throw new BuildError(new Place(file.toString(), line),
                    "this is not valid XML: " + e.getMessage().replaceFirst("(?s).*Message: ", ""));
        }
    }

    /** The elements at the end of a path such as {@code build/plugins/plugin}. */
    List<Xml> all(String path) {
        List<Xml> found = List.of(this);
        for (String step : path.split("/")) {
            found = found.stream().flatMap(element -> element.children.stream())
                    .filter(child -> child.name.equals(step)).toList();
        }
        return found;
    }

    /** The text of the first such element, or an empty string. */
    String text(String path) {
        return all(path).stream().findFirst().map(Xml::text).orElse("");
    }

    private static Xml element(XMLStreamReader reader, Path file, int depth)
            throws XMLStreamException {
        Place place = new Place(file.toString(), reader.getLocation().getLineNumber());
        if (depth > MAX_DEPTH) {
            throw new BuildError(place, "elements nest more than " + MAX_DEPTH + " deep");
        }
        String name = reader.getLocalName();
        StringBuilder text = new StringBuilder();
        List<Xml> children = new ArrayList<>();
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isStartElement()) {
                children.add(element(reader, file, depth + 1));
            } else if (reader.isCharacters()) {
                text.append(reader.getText());
            }
        }
        return new Xml(name, text.toString().strip(), children, place);
    }
}
