namespace Actors.Api.Printing;

/// <summary>The number of files at each stage.</summary>
public sealed record FileCounts(long Waiting, long Printed, long Failed);
