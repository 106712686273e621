namespace Actors.Api.Operations;

/// <summary>Reads and changes the public address that administrators enter in the console.</summary>
/// <remarks>Reset links and tickets lead to this address, so only a permanent administrator may choose it.</remarks>
internal sealed class PublicAddressService(
    OrganisationStore store,
    OrganisationProvider organisation,
    LocalNetwork network,
    AccessExpiryService accessExpiry,
    StaffActions actions
)
{
    public const int MaxLength = 200;

    public async Task<PublicAddressInfo> GetAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        await organisation.RefreshAsync(cancellationToken);
        return new(organisation.Current.PublicUrl, SetInConfiguration: organisation.ConfiguredPublicUrl is not null);
    }

    public Task<PublicAddressInfo> SavePublicAddressAsync(Caller caller, string entered)
    {
        var address = Parse(entered.Trim());
        return actions.RunAsync(caller, PlatformAudit.ChangePublicAddress, Scopes.Admin, address ?? "", () =>
            ReplaceAsync(caller, address ?? throw CreateInvalidException())
        );
    }

    public Task<PublicAddressInfo> RemovePublicAddressAsync(Caller caller) =>
        actions.RunAsync(caller, PlatformAudit.RemovePublicAddress, Scopes.Admin, "", () =>
            ReplaceAsync(caller, address: null)
        );

    /// <summary>Returns the origin in ASCII, which HTTP headers need, or null if the text is not an origin.</summary>
    private static string? Parse(string text)
    {
        var absolute = text.Contains("://", StringComparison.Ordinal) ? text : $"https://{text}";
        if (
            text.Length > MaxLength
            || !Uri.TryCreate(absolute, UriKind.Absolute, out var url)
            || url is not { Scheme: "http" or "https", UserInfo: "", PathAndQuery: "/", Fragment: "", Port: > 0 }
        )
        {
            return null;
        }

        try
        {
            return new UriBuilder(url.Scheme, url.IdnHost, url.Port).Uri.GetLeftPart(UriPartial.Authority);
        }
        catch (UriFormatException)
        {
            return null;
        }
    }

    private static ProblemException CreateInvalidException() =>
        ProblemException.ForField(
            "url",
            Translatable("Enter an address such as https://actors.example.org, with nothing after the name.")
        );

    private async Task<PublicAddressInfo> ReplaceAsync(Caller caller, string? address)
    {
        await accessExpiry.EnsurePermanentAsync(caller, CancellationToken.None);
        if (organisation.ConfiguredPublicUrl is not null)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable("Set in the configuration ({setting}), so it cannot be changed here.", "Public:Url")
            );
        }

        if (address is not null && network.IsChosen)
        {
            // Closing it silently would cut off the phones at the door.
            throw new ProblemException(
                Problem.Conflict,
                Translatable("Close Actors to the local network before you set a public address.")
            );
        }

        await store.SavePublicUrlAsync(address, CancellationToken.None);
        return await GetAsync(caller, CancellationToken.None);
    }
}
