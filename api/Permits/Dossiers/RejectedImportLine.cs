namespace Actors.Api.Permits;

/// <summary>An import line that was rejected.</summary>
/// <param name="Line">The one-based line number.</param>
internal sealed record RejectedImportLine(int Line, string Reason);
