namespace Actors.Api.Auth;

/// <summary>Validates the campaigns to which a role, a token or a webhook is limited.</summary>
/// <param name="source">Null if no module has campaigns. Every limit is then rejected.</param>
public sealed class CampaignLimitValidator(ICampaignSource? source = null)
{
    public const int MaxCampaigns = 50;

    /// <summary>Throws unless every campaign exists. Otherwise a future campaign could inherit the access.</summary>
    /// <param name="accepted">Campaigns that were validated earlier, and may have been deleted since.</param>
    /// <param name="field">The member of the request that an error names.</param>
    /// <exception cref="ProblemException">There are too many campaigns, or one does not exist.</exception>
    public async Task EnsureValidAsync(
        IReadOnlyList<string> campaigns,
        CancellationToken cancellationToken,
        IReadOnlyList<string>? accepted = null,
        string field = "campaigns"
    )
    {
        if (campaigns.Count == 0)
        {
            return;
        }

        if (campaigns.Count > MaxCampaigns)
        {
            throw ProblemException.ForField(field, Translatable("Choose at most {max} events.", MaxCampaigns));
        }

        var existing = source is null ? [] : await source.ListSlugsAsync(cancellationToken);
        if (campaigns.Except(existing).Except(accepted ?? []).ToList() is [var unknown, ..])
        {
            // The JSON array can contain null.
            var slug = ColumnText.Truncate(unknown ?? "");
            throw ProblemException.ForField(
                field,
                Translatable("The event “{slug}” does not exist. Remove it from the list.", slug)
            );
        }
    }
}
