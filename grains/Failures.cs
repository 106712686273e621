using System.Data.Common;
using System.Net.Sockets;

namespace Actors;

/// <summary>Distinguishes an outage, after which all work is retried, from an item that cannot be processed.</summary>
internal static class Failures
{
    /// <summary>Whether the same item would fail again although storage, network and silos work.</summary>
    public static bool IsBadItem(Exception failure) =>
        failure switch
        {
            RowRefusedException => true,
            // Orleans wraps the error of an unreadable grain state in the type that it also uses for outages.
            OrleansException => failure.GetBaseException() is JsonException,
            IOException or TimeoutException or DbException or SocketException => false,
            OperationCanceledException or ObjectDisposedException or OutOfMemoryException => false,
            Orleans.Serialization.UnavailableExceptionFallbackException => false,
            { InnerException: { } cause } => IsBadItem(cause),
            _ => true,
        };
}
