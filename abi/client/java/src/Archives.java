// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Repeats a call for pruned data at the archives that the node names. */
final class Archives {
    private static final int HOPS_MAX = 4;
    /** Only reads are followed, so that no node can have a command run elsewhere. */
    private static final Set<String> FOLLOWED =
            Set.of("block.get", "tx.get", "tx.proof", "account.get", "balance.get");
    /** An archive that hides the chain from strangers says "not found". */
    private static final Set<Integer> UNINFORMATIVE =
            Set.of(Api.ErrorCode.PRUNED, Api.ErrorCode.DENIED, Api.ErrorCode.NOT_FOUND);

    private Archives() {}

    /** Returns the first result of an archive, or else the most telling error. */
    static JsonElement follow(
            String method, String url, JsonElement reply, Function<String, JsonElement> ask) {
        var trail = new ArrayList<String>();
        JsonElement best = reply;
        if (FOLLOWED.contains(method)) {
            add(trail, url, member(reply, "error"));
        }
        for (int i = 0; i < trail.size(); i++) {
            JsonElement answer;
            try {
                answer = ask.apply(trail.get(i));
            } catch (VTChainException unreachable) {
                continue;
            }
            if (member(answer, "result") != null) {
                return answer;
            }
            JsonElement error = member(answer, "error");
            add(trail, trail.get(i), error);
            if (error != null && !UNINFORMATIVE.contains((int) number(error, "code", 0))) {
                best = answer;
            }
        }
        return best;
    }

    private static void add(List<String> trail, String source, JsonElement error) {
        JsonElement data = member(error, "data");
        if ((int) number(error, "code", 0) != Api.ErrorCode.PRUNED
                || !(member(data, "archives") instanceof JsonArray archives)) {
            return;
        }
        for (JsonElement archive : archives) {
            String url = member(archive, "api") instanceof JsonPrimitive api
                    ? api.getAsString() : "";
            boolean isSafe = url.startsWith("https://")
                    || url.startsWith("http://") && source.startsWith("http://");
            boolean mayHold =
                    number(archive, "first_height", 0) <= number(data, "height", Double.MAX_VALUE);
            if (isSafe && mayHold && trail.size() < HOPS_MAX && !trail.contains(url)) {
                trail.add(url);
            }
        }
    }

    private static JsonElement member(JsonElement value, String name) {
        return value instanceof JsonObject object ? object.get(name) : null;
    }

    private static double number(JsonElement value, String name, double fallback) {
        return member(value, name) instanceof JsonPrimitive number && number.isNumber()
                ? number.getAsDouble() : fallback;
    }
}
