namespace Actors.Api.Importing;

/// <summary>A row that was rejected or, in a list of warnings, a row that should be checked.</summary>
/// <param name="Line">The one-based line number, or the one-based index in a JSON array.</param>
/// <param name="Code">The machine-readable error code.</param>
/// <param name="Reason">The error message.</param>
public sealed record RefusedLine(int Line, string Code, string Reason);
