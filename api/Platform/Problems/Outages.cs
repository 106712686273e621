namespace Actors.Api.Problems;

/// <summary>Recognizes transient storage and grain failures, which are reported as 503.</summary>
public static class Outages
{
    /// <summary>
    /// Returns whether the exception is a temporary failure of the storage or the silos, so that the client can retry.
    /// </summary>
    public static bool IsOutage(Exception exception) => Failures.IsOutage(exception);
}
