namespace Actors.Tallying.Reports;

/// <summary>Reports the tickets that would be refused or admitted by mistake.</summary>
internal sealed class TicketReadiness(AdmissionForecast forecast, Language language)
{
    private Remedy ChooseDays => new(language.L("Choose their days"), Remedy.RulesPage, RemedyForm.TypeDays);

    public IEnumerable<ReadinessFinding> Check() =>
        forecast
            .Tickets.GroupBy(new TicketFaults(forecast).Find)
            .Where(group => group.Key != TicketFault.None)
            .OrderBy(group => group.Key)
            .Select(group => Describe(group.Key, [.. group]));

    private ReadinessFinding Describe(TicketFault fault, List<TicketClass> classes)
    {
        var code = JsonNamingPolicy.SnakeCaseLower.ConvertName(fault.ToString());
        var tickets = TicketSelection.Of(classes);
        var entrance = forecast.GetEntrances(classes[0]).FirstOrDefault() ?? forecast.Rules.Zones[0];
        var types = NameList.Join(classes.Select(GetTypeName).Order(StringComparer.Ordinal));
        var remedy = WasLeftBehind(fault, classes, entrance)
            ? new Remedy(language.L("Move their days"), Remedy.MovePage)
            : GetRemedy(fault, code, classes[0], entrance);
        return new(code, GetMessage(fault, tickets.Count), GetReason(fault, types, entrance), remedy)
        {
            Tickets = tickets,
        };
    }

    private string GetMessage(TicketFault fault, int count) =>
        fault switch
        {
            <= TicketFault.EntranceNeverOpen => language.N(
                "{count} ticket cannot enter on any day.",
                "{count} tickets cannot enter on any day.",
                count
            ),
            TicketFault.TypeNamedLikeDay => language.N(
                "{count} ticket can enter on the wrong day.",
                "{count} tickets can enter on the wrong day.",
                count
            ),
            TicketFault.TypeUnknown => language.N(
                "{count} ticket has an unknown type.",
                "{count} tickets have an unknown type.",
                count
            ),
            TicketFault.TypeMissing => language.N(
                "{count} ticket has no type.",
                "{count} tickets have no type.",
                count
            ),
            _ => language.N(
                "{count} ticket would be refused on some days.",
                "{count} tickets would be refused on some days.",
                count
            ),
        };

    private string GetReason(TicketFault fault, string types, Zone entrance)
    {
        var sentences = new RuleSentences(forecast.Rules, language);
        var zone = AdmissionTexts.GetZoneName(language, forecast.Rules, entrance.Id);
        return fault switch
        {
            TicketFault.TypeOutsideEvent or TicketFault.TypePartlyOutsideEvent => language.L(
                "The days or hours of these ticket types do not match the event: {types}.",
                types
            ),
            TicketFault.ValidityOutsideEvent or TicketFault.ValidityPartlyOutsideEvent => language.L(
                "Their own validity dates do not match the event or their ticket type."
            ),
            TicketFault.TypeNotAdmitted => language.L(
                "“{zone}” does not admit these ticket types: {types}.",
                zone,
                types
            ),
            TicketFault.TypeNamedLikeDay => language.L(
                "The days of these ticket types differ from their names: {types}.",
                types
            ),
            TicketFault.TypeUnknown => language.L(
                "These types are not in the entry rules, so they are valid at any time: {types}.",
                types
            ),
            TicketFault.TypeMissing => language.L("The limits of your ticket types do not apply to them."),
            TicketFault.TooFewEntries => language.L("“{zone}”: {rule}", zone, sentences.DescribePolicy(entrance))
                + " "
                + language.L("If these tickets are not meant for every day, change nothing."),
            _ => language.L("“{zone}”: {rule}", zone, sentences.DescribeOpeningTimes(entrance)),
        };
    }

    private Remedy GetRemedy(TicketFault fault, string code, TicketClass first, Zone entrance) =>
        fault switch
        {
            TicketFault.TypeOutsideEvent when forecast.Calendar.Days.Length < 2 => Remedy.EditType(
                language,
                first.Type!
            ),
            TicketFault.TypeOutsideEvent or TicketFault.TypePartlyOutsideEvent => ChooseDays,
            TicketFault.ValidityOutsideEvent or TicketFault.ValidityPartlyOutsideEvent => new(
                language.L("Change their validity"),
                $"people?finding={code}"
            ),
            TicketFault.TypeNamedLikeDay when forecast.Calendar.Days.Length < 2 => new(
                language.L("Set the dates and place"),
                Remedy.SettingsPage
            ),
            TicketFault.TypeNamedLikeDay => ChooseDays,
            TicketFault.TypeUnknown or TicketFault.TypeMissing => new(
                language.L("Change their type"),
                $"people?finding={code}"
            ),
            _ => Remedy.EditZone(language, entrance),
        };

    /// <summary>Returns whether a change of dates caused the fault. Only then can a move correct it.</summary>
    private bool WasLeftBehind(TicketFault fault, List<TicketClass> classes, Zone entrance)
    {
        var rules = forecast.Rules;
        var schedule = rules.Event.GetSchedule();
        var moved = MovedRules.Create(
            forecast.History,
            new MoveEvent(schedule, Types: true, Zones: true, Certificates: true, Readers: true)
        );
        var formerDates = forecast
            .History.Versions.Where(version =>
                version.Event.StartDate is not null && version.Event.StartDate != schedule.StartDate
            )
            .DistinctBy(version => version.Event.GetSchedule())
            .Select(version => new EventCalendar(version));
        return fault switch
        {
            TicketFault.TypeOutsideEvent or TicketFault.TypePartlyOutsideEvent or TicketFault.TypeNamedLikeDay =>
                classes.Exists(tickets =>
                    Differ(rules.FindType(tickets.Type)?.Windows, moved.FindType(tickets.Type)?.Windows)
                ),
            TicketFault.EntranceNeverOpen or TicketFault.EntranceClosedOnDay => Differ(
                entrance.Windows,
                moved.GetZone(entrance.Id).Windows
            ),
            TicketFault.ValidityOutsideEvent or TicketFault.ValidityPartlyOutsideEvent => formerDates.Any(former =>
                classes.Exists(tickets => former.Overlaps(new(tickets.ValidFrom, tickets.ValidUntil)))
            ),
            _ => false,
        };

        static bool Differ(TimeWindow[]? before, TimeWindow[]? after) => !(before ?? []).SequenceEqual(after ?? []);
    }

    private string GetTypeName(TicketClass tickets) =>
        tickets.Type is { } type ? AdmissionTexts.GetTypeName(forecast.Rules, type) : language.L("No ticket type");
}
