// SPDX-License-Identifier: Apache-2.0

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Scanner;
import java.util.zip.CRC32;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

public class Transfers {
    public static void main(String[] args) throws Exception {
        StringWriter text = new StringWriter();
        try (PrintWriter out = new PrintWriter(text); Scanner in = new Scanner("tea 1,200 2.5")) {
            out.printf("%s%n%d %s", in.next(), in.nextInt(), in.nextDouble());
        }
        System.out.println(new BufferedReader(new StringReader(text.toString())).lines().toList());

        ByteBuffer packet = ByteBuffer.allocate(40).putShort((short) -2).putLong(1L << 40);
        packet.order(ByteOrder.LITTLE_ENDIAN).putInt(7).put(ByteBuffer.wrap(new byte[] {1, 2, 3}))
                .put("é世".getBytes(StandardCharsets.UTF_16));
        HexFormat hex = HexFormat.of();
        System.out.println(hex.formatHex(packet.array()) + " " + packet.flip().getShort() + " "
                + new String(packet.array(), 17, 6, StandardCharsets.UTF_16)
                + StandardCharsets.ISO_8859_1.newEncoder().canEncode("€"));

        CRC32 checksum = new CRC32();
        checksum.update(packet.array());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(new byte[70], "HmacSHA256"));
        mac.doFinal(new byte[1]);
        System.out.println(checksum.getValue() + " " + hex.formatHex(mac.doFinal(packet.array()))
                + " "
                + hex.formatHex(MessageDigest.getInstance("SHA-256").digest(packet.array())));

        String query = URLEncoder.encode("a b&é", StandardCharsets.UTF_8);
        System.out.println(URI.create("https://shop.example/a/b").resolve("../c?q=" + query) + " "
                + URLDecoder.decode(query, StandardCharsets.UTF_8));
    }
}
