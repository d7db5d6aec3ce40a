// SPDX-License-Identifier: Apache-2.0
import com.example.sampler.SamplerClient;
import com.example.sampler.SamplerClient.Branch;
import com.example.sampler.SamplerClient.KeptEvent;
import com.example.sampler.SamplerClient.Sample;
import com.example.sampler.SamplerClient.State;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import vtchain.client.Amounts;
import vtchain.client.Bytes;
import vtchain.client.Client;
import vtchain.client.EventOptions;
import vtchain.client.Key;
import vtchain.client.SendOptions;

class Use {
    public static void main(String[] args) {
        try (Client client = Client.connect(args[0])) {
            use(client, SamplerClient.at(client, args[1]), Key.load(args[2]));
        }
    }

    static void use(Client client, SamplerClient sampler, Key key) {
        var leaf = new Branch(Optional.empty(), Optional.empty(), List.of());
        Sample sample = sampler.echo(new Sample(true, -7, Long.MIN_VALUE,
                BigInteger.TWO.pow(128).subtract(BigInteger.ONE), BigInteger.TEN.pow(40).negate(),
                new BigDecimal("-12.50"), "a\"\\\n%s é", Bytes.fromHex("00ff"), key.address(),
                "BVC", State.ON_HOLD, Optional.empty(), List.of(List.of((1L << 53) + 1), List.of()),
                List.of(Optional.of(State.OPEN), Optional.empty()),
                new Branch(Optional.of(1L), Optional.of(leaf), List.of(leaf))));

        var kept = sampler.withPayment(new BigDecimal(2), Amounts.TOKEN)
                .withOptions(SendOptions.DEFAULT.withOnSigned(tx -> System.out.println("signed")))
                .keep(key, sample);
        System.out.println("result " + kept.result());
        kept.events().forEach(event -> System.out.println("paid " + ((KeptEvent) event).paid()));
        try (var all = sampler.contract().events(EventOptions.fromHeight(kept.outcome().height()))) {
            if (((KeptEvent) sampler.eventsOf(all.next()).get(0)).state() == State.ON_HOLD) {
                System.out.println("on hold");
            }
        }
        sampler.import_(key, 1);
        client.send(key, List.of(sampler.importAction(2), sampler.importAction(3)));
        if (sampler.totalOf(Optional.empty()).isEmpty()) {
            System.out.println("total " + sampler.totalOf(Optional.of(key.address())).get());
        }
    }
}
