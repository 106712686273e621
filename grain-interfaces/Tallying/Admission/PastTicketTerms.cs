namespace Actors.Tallying;

/// <summary>A certificate's former terms. They apply to offline scans that were made before the change.</summary>
/// <param name="Until">When these terms were replaced.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.past-ticket-terms")]
public sealed record PastTicketTerms(TicketTerms Terms, DateTimeOffset Until);
