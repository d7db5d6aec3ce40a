/* SPDX-License-Identifier: Apache-2.0
 *
 * A LevelDB environment that reads tables with pread, and writes them in large
 * pieces. It is in C++ because LevelDB's C interface cannot define one.
 */
#include "tables.h"

#include <leveldb/env.h>
#include <leveldb/options.h>

#include <atomic>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <memory>
#include <string>
#include <sys/resource.h>
#include <unistd.h>

namespace
{

using leveldb::Slice;
using leveldb::Status;

/* Descriptors that the tables and runs of all stores hold. */
std::atomic<rlim_t> held{0};

Status failure(const std::string &path)
{
    return errno == ENOENT ? Status::NotFound(path, std::strerror(errno))
                           : Status::IOError(path, std::strerror(errno));
}

class TableFile final : public leveldb::RandomAccessFile
{
  public:
    /* Takes over fd. With -1, each read opens the file. */
    TableFile(const std::string &path, int fd) : path_(path), fd_(fd)
    {
    }

    ~TableFile() override
    {
        if (fd_ >= 0) {
            (void)close(fd_);
            ldb_return_descriptor();
        }
    }

    /* LevelDB reports a short result as a truncated block. */
    Status Read(uint64_t offset, size_t size, Slice *result,
                char *scratch) const override
    {
        int fd = fd_ >= 0 ? fd_ : open(path_.c_str(), O_RDONLY | O_CLOEXEC);
        ssize_t got =
            fd < 0 ? -1 : pread(fd, scratch, size, static_cast<off_t>(offset));
        Status status = got < 0 ? failure(path_) : Status::OK();

        if (fd >= 0 && fd != fd_) {
            (void)close(fd);
        }
        *result = Slice(scratch, got < 0 ? 0 : static_cast<size_t>(got));
        return status;
    }

  private:
    const std::string path_;
    const int fd_;
};

/* LevelDB flushes a table after each block of 4 KiB, although nothing reads it
 * before it is synced and closed. Both of those write what is buffered. */
class BufferedTable final : public leveldb::WritableFile
{
  public:
    /* Takes over the file. */
    explicit BufferedTable(leveldb::WritableFile *file) : file_(file)
    {
    }

    Status Append(const Slice &data) override
    {
        return file_->Append(data);
    }

    Status Flush() override
    {
        return Status::OK();
    }

    Status Sync() override
    {
        return file_->Sync();
    }

    Status Close() override
    {
        return file_->Close();
    }

  private:
    const std::unique_ptr<leveldb::WritableFile> file_;
};

bool is_table(const std::string &path)
{
    const std::string suffix = ".ldb";

    return path.size() > suffix.size() &&
           path.compare(path.size() - suffix.size(), suffix.size(), suffix) ==
               0;
}

class UnmappedEnv final : public leveldb::EnvWrapper
{
  public:
    UnmappedEnv() : EnvWrapper(leveldb::Env::Default())
    {
    }

    Status NewRandomAccessFile(const std::string &path,
                               leveldb::RandomAccessFile **result) override
    {
        int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC);

        *result = nullptr;
        if (fd < 0) {
            return failure(path);
        }
        if (!ldb_take_descriptor()) {
            (void)close(fd);
            fd = -1;
        }
        *result = new TableFile(path, fd);
        return Status::OK();
    }

    Status NewWritableFile(const std::string &path,
                           leveldb::WritableFile **result) override
    {
        Status status = EnvWrapper::NewWritableFile(path, result);

        if (status.ok() && is_table(path)) {
            *result = new BufferedTable(*result);
        }
        return status;
    }
};

} // namespace

int ldb_take_descriptor(void)
{
    struct rlimit limit = {};

    (void)getrlimit(RLIMIT_NOFILE, &limit);
    if (held++ < limit.rlim_cur / 4) {
        return 1;
    }
    held--;
    return 0;
}

void ldb_return_descriptor(void)
{
    held--;
}

void ldb_read_tables_unmapped(leveldb_options_t *options)
{
    /* Never destroyed, like LevelDB's own: its thread may outlive main. */
    static leveldb::Env *const env = new UnmappedEnv;

    /* The C handle is a struct whose only member is the C++ object. */
    reinterpret_cast<leveldb::Options *>(options)->env = env;
}
