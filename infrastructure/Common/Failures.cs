using System.Data.Common;
using System.Net.Sockets;

namespace Actors;

/// <summary>
/// Classifies exceptions in background jobs. An outage is worth retrying, but a bad item (one with invalid data) is
/// not.
/// </summary>
public static class Failures
{
    /// <summary>
    /// The <see cref="Exception.HResult"/> values of a disk that is full, read-only or failing. On Unix, .NET stores
    /// the errno value there.
    /// </summary>
    private static readonly int[] s_diskFailures =
    [
        5, // EIO
        28, // ENOSPC
        30, // EROFS
        122, // EDQUOT on Linux
        unchecked((int)0x80070027), // ERROR_HANDLE_DISK_FULL
        unchecked((int)0x80070070), // ERROR_DISK_FULL
    ];

    /// <summary>
    /// Returns whether a dependency is unavailable. That includes the local disk, whose failures any file operation can
    /// report. Other I/O errors, such as a missing file, concern only one item.
    /// </summary>
    public static bool IsDependencyUnavailable(Exception exception) =>
        exception is DependencyUnavailableException
        || (exception is IOException && Array.IndexOf(s_diskFailures, exception.HResult) >= 0);

    /// <summary>Returns whether the item would fail again even with healthy storage, network and silos.</summary>
    public static bool IsBadItem(Exception exception) =>
        exception switch
        {
            RowRefusedException => true,
            // Orleans throws the same type for outages and for unreadable grain state. Only the latter wraps a
            // JsonException.
            OrleansException => exception.GetBaseException() is JsonException,
            _ when IsDependencyUnavailable(exception) => false,
            TimeoutException or DbException or SocketException => false,
            OperationCanceledException or ObjectDisposedException or OutOfMemoryException => false,
            Orleans.Serialization.UnavailableExceptionFallbackException => false,
            { InnerException: { } cause } => IsBadItem(cause),
            _ => true,
        };
}
