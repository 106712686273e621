namespace Actors.Api.Printing;

/// <summary>The number of waiting, printed and failed files in the help desk's list.</summary>
public sealed record FileCounts(long Waiting, long Printed, long Failed);
