namespace Actors.Tallying.Privacy;

/// <summary>The kinds under which the erasures of campaigns are stored. They never change.</summary>
public static class CampaignErasureKinds
{
    public static string Get(CampaignErasure erasure) =>
        erasure == CampaignErasure.Deletion ? "event-deletion" : "event-anonymisation";
}
