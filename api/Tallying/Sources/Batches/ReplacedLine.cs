namespace Actors.Api.Tallying.Sources;

/// <summary>A row that was overwritten by a later row with the same UUID.</summary>
/// <param name="ByLine">The line number of the last row with this UUID.</param>
public sealed record ReplacedLine(int Line, Guid Id, int ByLine);
