namespace Actors.Printing;

/// <summary>A partial update of print options. A null property leaves that option unchanged.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.options-change")]
public sealed record PrintOptionsChange(
    string? Pages,
    int? Copies,
    bool? TwoSided,
    bool? Colour = null,
    bool? ShortEdge = null
);
