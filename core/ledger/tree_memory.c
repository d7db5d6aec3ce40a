/* SPDX-License-Identifier: Apache-2.0
 *
 * tree_memory.c - see tree_memory.h. Each size has a stack of spare blocks.
 */
#include "ledger/tree_memory.h"

#include "base/alloc.h"

#include <pthread.h>

#define SIZES 32u

/* The address sanitizer must see every page being freed. */
#if defined(__SANITIZE_ADDRESS__)
#define SPARE_BYTES 0u
#else
#define SPARE_BYTES (128u << 10) /* of each size */
#endif

struct spare {
    struct spare *next;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct stack {
    struct spare *top;
    size_t bytes;
} stacks[SIZES];

/* Returns NULL for a size that is too large to keep. */
static struct stack *stack_of(size_t size)
{
    const size_t index = (size - 1) / VT_PAGE_GRAIN;

    return index < SIZES ? &stacks[index] : NULL;
}

void *vt_page_memory_take(size_t size)
{
    struct stack *stack = stack_of(size);
    struct spare *spare = NULL;

    size = vt_page_memory_size(size);
    (void)pthread_mutex_lock(&lock);
    if (stack != NULL && stack->top != NULL) {
        spare = stack->top;
        stack->top = spare->next;
        stack->bytes -= size;
    }
    (void)pthread_mutex_unlock(&lock);
    return spare != NULL ? spare : vt_realloc(NULL, size);
}

void vt_page_memory_give_back(void *memory, size_t size)
{
    struct stack *stack = stack_of(size);
    struct spare *spare = memory;

    size = vt_page_memory_size(size);
    (void)pthread_mutex_lock(&lock);
    if (stack != NULL && stack->bytes + size <= SPARE_BYTES) {
        spare->next = stack->top;
        stack->top = spare;
        stack->bytes += size;
        spare = NULL;
    }
    (void)pthread_mutex_unlock(&lock);
    vt_free(spare);
}
