namespace Actors.Api.Tallying.Sources;

/// <summary>Explains how a campaign and its doors differ from the shop's.</summary>
internal static class ShopWarnings
{
    public static List<ShopNotice> List(IEnumerable<ShopLimitation> limitations, Language language) =>
        [.. limitations.Select(limitation => Describe(limitation).Translate(language))];

    public static ShopAdvice Describe(ShopLimitation limitation) =>
        limitation switch
        {
            ShopLimitation.CustomRules => new(
                "shop_custom_rules",
                Translatable("The custom check-in rules of pretix are not applied here."),
                Translatable("Set the times and numbers of entries in the entry rules.")
            ),
            ShopLimitation.AddOnMatch => new(
                "shop_add_ons",
                Translatable("In pretix, a ticket’s code also admits its add-ons, but not here."),
                Translatable("Scan the add-on’s own code, or search for the attendee.")
            ),
            ShopLimitation.AdmitsUnpaid => new(
                "shop_admits_unpaid",
                Translatable("pretix can admit unpaid orders, but they are refused here."),
                Translatable("Mark such an order as paid in pretix to admit its attendees.")
            ),
            ShopLimitation.Questions => new(
                "shop_questions",
                Translatable("The check-in questions of pretix are not asked here."),
                Translatable("Ask them when the ticket is ordered.")
            ),
            ShopLimitation.AllDates => new(
                "shop_all_dates",
                Translatable("This pretix list covers a whole series, so a ticket for any date can enter."),
                Translatable("Choose a check-in list for one date.")
            ),
            ShopLimitation.PolicyDiffers => new(
                "shop_policy_differs",
                Translatable("The rules for entering again are not the same here and in pretix."),
                Translatable("Compare the entry rules with the check-in list, including automatic check-out.")
            ),
            ShopLimitation.TooManyProducts => new(
                "shop_too_many_products",
                Translatable("pretix has too many products, so some tickets have no ticket type."),
                Translatable("Limit the check-in list to fewer products, or delete unused ticket types.")
            ),
            ShopLimitation.CannotUndo => new(
                "shop_cannot_undo",
                Translatable("A check-in that is undone here stays in pretix."),
                Translatable("Enter the set-up code of a device whose security profile has full access.")
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(limitation)),
        };

    /// <summary>Compares the start of a single event, or that of the list's date in a series, with ours.</summary>
    /// <param name="theirs">Null once connected, because only the list is read again.</param>
    public static IEnumerable<ShopNotice> CompareDates(
        ShopEvent? theirs,
        ShopList? list,
        EventDetails ours,
        Language language
    )
    {
        // The start of a series says nothing about its dates.
        var eventStart = theirs is { IsSeries: false } ? theirs.StartsAt : null;
        if ((list?.StartsAt ?? eventStart) is not { } start)
        {
            yield break;
        }

        var theirDay = EventDays.GetDate(start, ours);
        if (ours.StartDate is not { } ourDay)
        {
            yield return new(
                "shop_date_missing",
                language.L(
                    "The event starts on {date} in pretix, but has no date here.",
                    language.FormatLongDate(theirDay)
                ),
                language.L("Check that it is the right event, and enter its dates in the settings.")
            );
        }
        else if (theirDay != ourDay)
        {
            yield return new(
                "shop_dates_differ",
                language.L(
                    "The event starts on {date} in pretix, but on {ours} here.",
                    language.FormatLongDate(theirDay),
                    language.FormatLongDate(ourDay)
                ),
                list?.StartsAt is null
                    ? language.L("Check that it is the right event, or change the dates in the settings.")
                    : language.L("Choose the check-in list of the right date, or change the dates in the settings.")
            );
        }
    }
}
