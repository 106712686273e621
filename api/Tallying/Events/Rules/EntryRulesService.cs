namespace Actors.Api.Tallying.Events;

/// <summary>Reads and changes a campaign's zones and ticket types, for the console and the HTTP API.</summary>
internal sealed class EntryRulesService(IGrainFactory grains, SignUpPageStore signUpPages, CampaignActions actions)
{
    /// <summary>Returns the rules that are in force now.</summary>
    public async Task<EntryRules> GetRulesAsync(Caller caller, string slug)
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Stored);
        return await ReadAsync(access.Campaign);
    }

    /// <summary>Creates or replaces a zone. The main zone keeps its capacity if the body has none.</summary>
    /// <returns>The rules after the change, and whether the ID was unused before.</returns>
    public Task<(EntryRules Rules, bool IsNew)> SaveZoneAsync(Caller caller, string slug, string id, ZoneBody body) =>
        actions.RunAsync(
            caller,
            TallyAudit.SaveZone,
            slug,
            Needs.Admin | Needs.Stored | Needs.LateCheck,
            id,
            async access =>
            {
                var before = await ReadAsync(access.Campaign);
                var zone = EntryRulesParser.ParseZone(id, body, before);
                var saved = await ChangeAsync(access, new EntryRulesChange(Zones: [zone]));
                if (zone.Id == Zone.MainId)
                {
                    // The campaign's capacity applies if the main zone has none, so it must not keep a former value.
                    await grains.GetCampaignGrain(slug).SetCapacityAsync(zone.Capacity);
                }

                return (saved, before.FindZone(id) is null);
            }
        );

    /// <summary>Refuses every entry into a zone. Attendees can still check out.</summary>
    public Task<EntryRules> CloseZoneAsync(Caller caller, string slug, string id) =>
        actions.RunAsync(
            caller,
            TallyAudit.CloseZone,
            slug,
            Needs.Admin | Needs.Stored | Needs.LateCheck,
            id,
            async access =>
            {
                var zone = GetZoneOrThrow(await ReadAsync(access.Campaign), id);
                return await ChangeAsync(access, new EntryRulesChange(Zones: [zone with { Windows = [] }]));
            }
        );

    /// <summary>Gives a closed zone the opening times that it had before it was closed.</summary>
    public Task<EntryRules> ReopenZoneAsync(Caller caller, string slug, string id) =>
        actions.RunAsync(
            caller,
            TallyAudit.ReopenZone,
            slug,
            Needs.Admin | Needs.Stored | Needs.LateCheck,
            id,
            async access =>
            {
                var zone = GetZoneOrThrow(await ReadAsync(access.Campaign), id);
                var history = await grains.GetEntryRulesGrain(slug).GetAsync();
                var windows = zone.Windows is [] ? MovedRules.GetTimesForReopening(history, id) : zone.Windows;
                return await ChangeAsync(access, new EntryRulesChange(Zones: [zone with { Windows = windows }]));
            }
        );

    /// <summary>Creates or replaces a ticket type.</summary>
    /// <returns>The rules after the change, and whether the ID was unused before.</returns>
    public Task<(EntryRules Rules, bool IsNew)> SaveTicketTypeAsync(
        Caller caller,
        string slug,
        string id,
        TicketTypeBody body
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.SaveTicketType,
            slug,
            Needs.Admin | Needs.Stored | Needs.LateCheck,
            id,
            async access =>
            {
                var before = await ReadAsync(access.Campaign);
                var type = EntryRulesParser.ParseTicketType(id, body, before);
                var saved = await ChangeAsync(access, new EntryRulesChange(Types: [type]));
                return (saved, before.FindType(id) is null);
            }
        );

    /// <summary>
    /// Deletes a ticket type, if it exists. Certificates keep the type's ID, so it must not limit any of them.
    /// </summary>
    public Task<EntryRules> DeleteTicketTypeAsync(Caller caller, string slug, string id) =>
        actions.RunAsync(
            caller,
            TallyAudit.DeleteTicketType,
            slug,
            Needs.Admin | Needs.Stored | Needs.LateCheck,
            id,
            async access =>
            {
                var rules = await ReadAsync(access.Campaign);
                if (rules.Zones.FirstOrDefault(zone => zone.Types?.Contains(id) is true) is { } user)
                {
                    throw new ProblemException(
                        EntryRulesProblems.TicketTypeInUse,
                        Translatable(
                            "The zone “{zone}” admits this ticket type. Remove the type from that zone first.",
                            user.Name ?? user.Id
                        )
                    );
                }

                // A new type with the same ID would otherwise be public from the start.
                var page = await signUpPages.FindEventAsync(slug, CancellationToken.None);
                if (page is { IsPublic: true } && page.Settings.Types.Any(type => type.Id == id))
                {
                    throw new ProblemException(
                        EntryRulesProblems.TicketTypeInUse,
                        Translatable("The sign-up page offers this ticket type. Remove it from that page first.")
                    );
                }

                return await ChangeAsync(access, new EntryRulesChange(TypesToRemove: [id]));
            }
        );

    /// <summary>Sets the days of several ticket types as one change.</summary>
    public Task<EntryRules> SetTypeDaysAsync(Caller caller, string slug, IReadOnlyList<TypeDaysRow> rows) =>
        actions.RunAsync(
            caller,
            TallyAudit.SetTypeDays,
            slug,
            Needs.Admin | Needs.Stored | Needs.LateCheck,
            async access =>
            {
                var rules = await ReadAsync(access.Campaign);
                var types = rows.Select(row => row.ToType(rules, rules.Zones[0].DayEnds));
                return await ChangeAsync(access, new EntryRulesChange(Types: [.. types]));
            }
        );

    /// <summary>Applies a preset's rules as one change. Head counts then also let readers store the names.</summary>
    /// <param name="entries">The number of entries of a multi-entry pass, or null for the default.</param>
    /// <param name="language">The language in which new zones and ticket types are named.</param>
    /// <param name="days">The days of the ticket types, or null to take them from their names.</param>
    /// <param name="stops">The names of the stops for head counts.</param>
    public Task<EntryRules> ApplyPresetAsync(
        Caller caller,
        string slug,
        string presetId,
        int? entries,
        Language language,
        IReadOnlyList<string> stops,
        IReadOnlyList<TypeDaysRow>? days = null
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.ApplyPreset,
            slug,
            Needs.Admin | Needs.Stored | Needs.LateCheck,
            presetId,
            async access =>
            {
                var presets = new RulePresets(await ReadAsync(access.Campaign), entries, language, stops);
                if (presetId != RulePresets.HeadCounts)
                {
                    return await ChangeAsync(access, presets.CreateChange(presetId, days));
                }

                HeadCountPreset.ThrowIfInvalid(stops);
                var saved = await ChangeAsync(access, presets.CreateChange(presetId));
                var doors = new DoorSettings(Gates: null, ReadableMetadata: null, OfflineRoster: true);
                await grains.GetCampaignGrain(slug).ConfigureAsync(doors);
                return saved;
            }
        );

    /// <exception cref="ProblemException">The zone does not exist.</exception>
    public static Zone GetZoneOrThrow(EntryRules rules, string id) =>
        rules.FindZone(id) ?? throw new ProblemException(EntryRulesProblems.ZoneUnknown);

    private async Task<EntryRules> ReadAsync(CampaignInfo campaign) =>
        WithCapacity((await grains.GetEntryRulesGrain(campaign.Slug).GetAsync()).GetCurrent(), campaign);

    /// <summary>Gives the main zone the campaign's capacity, if it has none of its own.</summary>
    public static EntryRules WithCapacity(EntryRules rules, CampaignInfo campaign)
    {
        var main = rules.Zones[0];
        return rules with
        {
            Zones = rules.Zones.SetItem(0, main with { Capacity = main.Capacity ?? campaign.Capacity }),
        };
    }

    private async Task<EntryRules> ChangeAsync(CampaignAccess access, EntryRulesChange change)
    {
        await access.RequireAsync(Needs.Editable);
        var outcome = await grains.GetEntryRulesGrain(access.Slug).ChangeAsync(change);
        if (outcome.Status == ChangeEntryRulesStatus.LimitedTypeInUse)
        {
            throw new ProblemException(
                EntryRulesProblems.TicketTypeInUse,
                Translatable(
                    "Tickets of this type would lose its limits. First change their type, or remove the limits."
                )
            );
        }

        if (EntryRulesProblems.FromStatus(outcome.Status) is { } problem)
        {
            throw new ProblemException(problem);
        }

        return outcome.Rules;
    }
}
