// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Some rows of a {@link StorageRange}. {@code next} continues it, and is empty on the last page.
 * Clients can follow a view that returns one and whose last parameter is
 * {@code Optional<String> after}.
 */
public record StoragePage<T>(List<T> items, Optional<String> next) {
    public <R> StoragePage<R> map(Function<? super T, ? extends R> conversion) {
        List<R> converted = new ArrayList<>(items.size());
        for (T item : items) {
            converted.add(conversion.apply(item));
        }
        return new StoragePage<>(converted, next);
    }
}
