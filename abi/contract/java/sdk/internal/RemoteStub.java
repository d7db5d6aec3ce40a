// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import vtchain.Call;

/** The base of the classes that the translator generates for remote interfaces. */
public abstract class RemoteStub {
    Call call;
    Signature[] methods;

    final Object forward(int index, Object[] arguments) {
        Signature method = methods[index];
        JsonWriter request = Host.request().string(call.target().text());
        method.writeCall(request, arguments);
        request.string(call.amount().toString()).nullable(call.asset());
        JsonReader answer = Generated.dispatcher().callOut(
                call.gas() == null ? request : request.number(call.gas()));
        return method.result() == null ? null : method.result().read(answer);
    }
}
