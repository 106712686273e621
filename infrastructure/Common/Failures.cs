using System.Data.Common;
using System.Net.Sockets;
using System.Threading.Channels;

namespace Actors;

/// <summary>
/// Classifies the exceptions of background jobs. An outage is worth retrying. An item with invalid data is not.
/// </summary>
public static class Failures
{
    /// <summary>
    /// The <see cref="Exception.HResult"/> values of a file system that is full, read-only, failing or unreachable. On
    /// Unix, .NET stores the errno value there.
    /// </summary>
    private static readonly int[] s_diskErrorCodes =
    [
        5, // EIO
        23, // ENFILE
        24, // EMFILE
        28, // ENOSPC
        30, // EROFS
        107, // ENOTCONN on Linux
        110, // ETIMEDOUT on Linux
        112, // EHOSTDOWN on Linux
        113, // EHOSTUNREACH on Linux
        116, // ESTALE on Linux
        122, // EDQUOT on Linux
        unchecked((int)0x80070027), // ERROR_HANDLE_DISK_FULL
        unchecked((int)0x80070035), // ERROR_BAD_NETPATH
        unchecked((int)0x8007003B), // ERROR_UNEXP_NET_ERR
        unchecked((int)0x80070040), // ERROR_NETNAME_DELETED
        unchecked((int)0x80070070), // ERROR_DISK_FULL
    ];

    /// <summary>
    /// Returns whether the exception means that a service or the file system is unavailable. A missing folder counts,
    /// because its volume may be unmounted. A missing file does not count, because it affects only one item.
    /// </summary>
    public static bool IsDependencyUnavailable(Exception exception) =>
        exception is DependencyUnavailableException or DirectoryNotFoundException
        || (exception is IOException && Array.IndexOf(s_diskErrorCodes, exception.HResult) >= 0);

    /// <summary>Returns whether the exception is a temporary failure of the storage or the silos.</summary>
    public static bool IsOutage(Exception exception) =>
        IsDependencyUnavailable(exception) || exception is TimeoutException or OrleansException;

    /// <summary>Returns whether a process ran out of memory, even if a library has wrapped the exception.</summary>
    public static bool IsOutOfMemory(Exception exception) => exception.GetBaseException() is OutOfMemoryException;

    /// <summary>
    /// Returns whether the exception was caused by the data of the item being processed, so that a retry would fail
    /// again.
    /// </summary>
    public static bool IsCausedByInvalidItem(Exception exception) =>
        exception switch
        {
            RowRefusedException => true,
            // Orleans throws OrleansException both for outages and for unreadable grain state. Unreadable state is
            // recognized by its inner JsonException.
            OrleansException => exception.GetBaseException() is JsonException,
            _ when IsDependencyUnavailable(exception) => false,
            TimeoutException or DbException or SocketException => false,
            OperationCanceledException or ObjectDisposedException or OutOfMemoryException => false,
            // A Batcher has been disposed, because the process is stopping.
            ChannelClosedException => false,
            Orleans.Serialization.UnavailableExceptionFallbackException => false,
            { InnerException: { } cause } => IsCausedByInvalidItem(cause),
            _ => true,
        };
}
