namespace Actors.Api.Printing;

/// <summary>The number of waiting, printed and failed files in the help desk's list.</summary>
/// <param name="OverLimit">Those of them that exceeded a limit in the last 12 hours and still wait.</param>
public sealed record FileCounts(long Waiting, long Printed, long Failed, long OverLimit);
