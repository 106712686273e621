using System.Data.Common;
using System.Net.Sockets;

namespace Actors;

/// <summary>Distinguishes an outage, after which all work is retried, from an item that cannot be processed.</summary>
public static class Failures
{
    /// <summary>Returns whether the item would fail again even with healthy storage, network and silos.</summary>
    public static bool IsBadItem(Exception exception) =>
        exception switch
        {
            RowRefusedException => true,
            // Orleans wraps the error of an unreadable grain state in the type that it also uses for outages.
            OrleansException => exception.GetBaseException() is JsonException,
            IOException or TimeoutException or DbException or SocketException => false,
            OperationCanceledException or ObjectDisposedException or OutOfMemoryException => false,
            Orleans.Serialization.UnavailableExceptionFallbackException => false,
            { InnerException: { } cause } => IsBadItem(cause),
            _ => true,
        };
}
