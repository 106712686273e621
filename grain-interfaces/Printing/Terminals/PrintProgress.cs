namespace Actors.Printing;

/// <summary>The progress of a print job, as reported by its terminal.</summary>
/// <param name="Sheet">The sheets that have come out so far, or null if it was not reported.</param>
/// <param name="Of">The total number of sheets, or null if it was not reported.</param>
/// <param name="Reason">
/// The terminal's reason for a stop or failure, such as <c>paper-out</c>, one of <see cref="CancelReasons"/>, or null.
/// </param>
/// <param name="Printed">For a failed job, the sheets that came out. Null means the last count.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.progress")]
public sealed record PrintProgress(PrintState State, int? Sheet, int? Of, string? Reason, int? Printed = null);
