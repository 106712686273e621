namespace Actors.Organisations;

/// <summary>
/// Holds this process's copy of the organisation's settings, so that reading them never waits for the database.
/// Settings in the configuration override those that were entered in the console.
/// </summary>
public sealed class OrganisationProvider
{
    private readonly OrganisationStore? _store;
    private Snapshot _snapshot;

    public OrganisationProvider(OrganisationStore store, OrganisationOptions options, PublicOptions publicOptions)
    {
        _store = store;
        Configured = options.ToDetails() with
        {
            PrivacyUrl = publicOptions.PrivacyUrl?.OriginalString,
            Language = publicOptions.Language,
            TimeZone = publicOptions.TimeZone,
        };
        ConfiguredPublicUrl = publicOptions.Url?.GetLeftPart(UriPartial.Authority);
        ConfiguredDisabledModules = [.. options.DisabledModules.Select(ProductModule.FromName)];
        _snapshot = CreateSnapshot(StoredOrganisation.Empty);
        publicOptions.GetEnteredTimeZone = () => Stored.Details.TimeZone;
    }

    private OrganisationProvider(OrganisationProfile profile, OrganisationLogo? logo) =>
        _snapshot = new Snapshot(StoredOrganisation.Empty with { Logo = logo }, profile);

    public OrganisationProfile Current => Volatile.Read(ref _snapshot).Profile;

    /// <summary>The uploaded logo, or null.</summary>
    public OrganisationLogo? Logo => Stored.Logo;

    /// <summary>What was entered in the console, before the configuration is applied.</summary>
    public StoredOrganisation Stored => Volatile.Read(ref _snapshot).Stored;

    /// <summary>The fields that the configuration sets. The others are null.</summary>
    public OrganisationDetails Configured { get; } = new();

    /// <summary>The public address that the configuration sets, or null.</summary>
    public string? ConfiguredPublicUrl { get; }

    /// <summary>The modules that the configuration switches off.</summary>
    public ImmutableArray<ProductModule> ConfiguredDisabledModules { get; } = [];

    /// <summary>Returns a provider whose settings never change.</summary>
    public static OrganisationProvider Fixed(OrganisationProfile profile, OrganisationLogo? logo = null) =>
        new(profile with { LogoVersion = logo?.Version ?? profile.LogoVersion }, logo);

    /// <summary>Reloads the settings if they have changed. If the database fails, the last copy stays in use.</summary>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        if (_store is null)
        {
            return;
        }

        while (true)
        {
            var known = Volatile.Read(ref _snapshot);
            if (await _store.ReadVersionAsync(cancellationToken) == known.Stored.Version)
            {
                return;
            }

            // If another refresh finished in the meantime, either of the two may have read the older rows. Check again.
            var loaded = CreateSnapshot(await _store.ReadAsync(cancellationToken));
            if (ReferenceEquals(Interlocked.CompareExchange(ref _snapshot, loaded, known), known))
            {
                return;
            }
        }
    }

    private static Uri? ToUri(string? url) => url is null ? null : new Uri(url);

    private Snapshot CreateSnapshot(StoredOrganisation stored)
    {
        var details = Configured.WithFallback(stored.Details);
        var defaultLanguage = Languages.Find(details.Language) ?? OrganisationProfile.InitialLanguage;
        var profile = new OrganisationProfile
        {
            Name = details.Name ?? OrganisationProfile.DefaultName,
            Colour = details.Colour ?? OrganisationProfile.DefaultColour,
            LogoVersion = stored.Logo?.Version,
            PublicUrl = ConfiguredPublicUrl ?? stored.PublicUrl,
            LegalNoticeUrl = ToUri(details.LegalNoticeUrl),
            PrivacyUrl = ToUri(details.PrivacyUrl),
            AccessibilityUrl = ToUri(details.AccessibilityUrl),
            ContactUrl = ToUri(details.ContactUrl),
            ContactEmail = details.ContactEmail,
            Phone = details.Phone,
            Address = details.Address,
            MemberNumberLabel = details.MemberNumberLabel,
            DefaultLanguage = defaultLanguage,
            OfferedLanguages =
            [
                .. Languages.All.Where(language => language == defaultLanguage || details.Offers(language)),
            ],
            EmbeddingOrigins = details.ListEmbeddingOrigins(),
            DisabledModules = [.. stored.DisabledModules.Union(ConfiguredDisabledModules)],
        };
        return new Snapshot(stored, profile);
    }

    private sealed record Snapshot(StoredOrganisation Stored, OrganisationProfile Profile);
}
