namespace Actors.Api.Tallying.Sources;

/// <summary>The shop's event and check-in list that a campaign follows.</summary>
/// <param name="UseEntryPolicy">Whether the main zone takes over how often the list lets a ticket enter.</param>
public sealed record ShopChoiceRequest(
    [property: Required, StringLength(200)] string EventId,
    [property: Required, StringLength(200)] string ListId,
    bool UseEntryPolicy = true
)
{
    /// <exception cref="ProblemException">A value is not valid.</exception>
    internal ShopChoice Parse()
    {
        ProblemException.ThrowIfInvalid(this);
        return new(EventId, ListId, UseEntryPolicy);
    }
}
