namespace Actors.Api.Operations;

/// <summary>Finds a module's scanners whose phones may hold scans that they have not sent.</summary>
public interface IUnsyncedScanners
{
    Task<IReadOnlyList<UnsyncedScanner>> ListAsync(Caller caller, CancellationToken cancellationToken);
}

/// <param name="Event">The name of the scanner's event.</param>
public sealed record UnsyncedScanner(string Event, string Name);
