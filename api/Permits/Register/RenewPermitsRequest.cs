namespace Actors.Api.Permits;

/// <summary>The terms to add, for up to 1,000 permits.</summary>
internal sealed record RenewPermitsRequest(IReadOnlyList<RequestedTerm> Permits);

/// <summary>A permit and its new term.</summary>
internal sealed record RequestedTerm(string Id, TermDates Term);
