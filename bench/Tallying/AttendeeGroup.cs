namespace Actors.Bench.Tallying;

/// <summary>Attendees who all enter at one reader, then all leave, and then enter again.</summary>
internal sealed class AttendeeGroup(Guid[] certificates)
{
    private int _scanCount;

    /// <summary>Whether the next scan is an exit.</summary>
    public bool IsLeaving => _scanCount / certificates.Length % 2 == 1;

    /// <summary>Returns the certificate of the next scan.</summary>
    public Guid TakeNext()
    {
        var certificate = certificates[_scanCount % certificates.Length];
        _scanCount++;
        return certificate;
    }
}
