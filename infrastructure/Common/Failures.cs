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
    /// Returns true if the exception was caused by the item being processed, so that a retry would fail again. Returns
    /// false for an outage of the database, the network or a silo.
    /// </summary>
    public static bool IsBadItem(Exception exception) =>
        exception switch
        {
            RowRefusedException => true,
            // Orleans throws the same type for outages and for unreadable grain state. Only the latter wraps a
            // JsonException.
            OrleansException => exception.GetBaseException() is JsonException,
            IOException or TimeoutException or DbException or SocketException => false,
            OperationCanceledException or ObjectDisposedException or OutOfMemoryException => false,
            Orleans.Serialization.UnavailableExceptionFallbackException => false,
            { InnerException: { } cause } => IsBadItem(cause),
            _ => true,
        };
}
