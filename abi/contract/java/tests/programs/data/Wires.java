// SPDX-License-Identifier: Apache-2.0

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.StreamTokenizer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Streams of bytes in memory. */
public class Wires {
    public static void main(String[] args) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new BufferedOutputStream(bytes));
                var text = new OutputStreamWriter(out, "latin1")) {
            out.writeInt(-5);
            out.writeUTF("\u4e16");
            out.writeLong(1L << 40);
            out.writeDouble(1.5);
            out.writeShort(-2);
            text.write("caf\u00e9 12");
        }
        try (var in = new DataInputStream(
                new BufferedInputStream(new ByteArrayInputStream(bytes.toByteArray())))) {
            System.out.println(in.readInt() + in.readUTF() + in.readLong() + " " + in.readDouble()
                    + " " + in.readUnsignedShort());
            var words = new StreamTokenizer(new InputStreamReader(in, "ISO8859_1"));
            System.out.println(words.nextToken() + words.sval + words.nextToken() + words.nval);
        }
        System.out.println(StandardCharsets.UTF_8.decode(StandardCharsets.UTF_8.encode("\u00e9"))
                + " " + ByteBuffer.wrap(bytes.toByteArray()).asIntBuffer().get(1) + " "
                + int[].class.getPackageName() + ByteBuffer.class.getPackageName());
    }
}
