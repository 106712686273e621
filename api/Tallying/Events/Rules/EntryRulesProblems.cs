namespace Actors.Api.Tallying.Events;

/// <summary>The errors of the routes for zones, ticket types and presets.</summary>
internal static class EntryRulesProblems
{
    public static readonly Problem ZoneUnknown = new("zone_unknown", 404, Translatable("This zone does not exist."));
    public static readonly Problem TicketTypeUnknown = new(
        "ticket_type_unknown",
        404,
        Translatable("This ticket type does not exist.")
    );
    public static readonly Problem TicketTypeInUse = new(
        "ticket_type_in_use",
        409,
        Translatable("This ticket type is in use.")
    );
    public static readonly Problem PresetUnknown = new(
        "preset_unknown",
        404,
        Translatable("This preset does not exist.")
    );
    public static readonly Problem DatesNeeded = new(
        "dates_needed",
        409,
        Translatable(
            "This preset needs an event of 2 to {max} days. Enter the first and last day in the event’s settings.",
            EventDays.MaxDays
        )
    );
    public static readonly Problem TooManyZones = new(
        "too_many_zones",
        409,
        Translatable(
            "An event can have at most {max} zones. Reuse a zone that you no longer need.",
            EntryRules.MaxZones
        )
    );
    public static readonly Problem TooManyTicketTypes = new(
        "too_many_ticket_types",
        409,
        Translatable("An event can have at most {max} ticket types. Delete one first.", EntryRules.MaxTypes)
    );
    public static readonly Problem TooManyWindows = new(
        "too_many_windows",
        409,
        Translatable(
            "Zones and ticket types can have at most {max} periods in total. Remove past periods first.",
            EntryRules.MaxWindows
        )
    );

    public static Problem? FromStatus(ChangeEntryRulesStatus status) =>
        status switch
        {
            ChangeEntryRulesStatus.CampaignClosed => TallyProblems.CampaignClosed,
            ChangeEntryRulesStatus.TooManyZones => TooManyZones,
            ChangeEntryRulesStatus.TooManyTypes => TooManyTicketTypes,
            ChangeEntryRulesStatus.TooManyWindows => TooManyWindows,
            _ => null,
        };
}
