namespace Actors.Api.Tallying.Common;

/// <summary>Checks the identifiers in a route. A malformed one is reported as an unknown resource.</summary>
internal static class RouteValues
{
    public static Guid ParseUuid(string uuid, Problem notFound) =>
        Uuids.TryParse(uuid, out var id) ? id : throw new ProblemException(notFound);

    public static void ThrowIfInvalidSlug(string slug)
    {
        if (!TextRules.IsSlug(slug))
        {
            throw new ProblemException(TallyProblems.CampaignUnknown);
        }
    }
}
