namespace Actors.Api.Tallying.Sources;

/// <summary>Describes the consequences of a change of sign-up settings.</summary>
internal sealed class SignUpChangeTexts(
    SignUpOverview before,
    SignUpOverview after,
    EntryRules rules,
    Language language
)
{
    private bool Publishes => after.Settings.IsPublished && !before.Settings.IsPublished;

    public IReadOnlyList<string> List(bool hasSignUps) =>
        [
            .. DescribePage(),
            .. DescribeTypes(),
            .. DescribeLimits(),
            .. DescribeWaitingList(),
            .. DescribeReminder(),
            .. hasSignUps ? DescribeQuestions() : [],
        ];

    private IEnumerable<string> DescribePage()
    {
        if (Publishes)
        {
            yield return language.L("The event’s name, description, dates and place become public at {url}", after.Url);
        }

        if (after.Settings is { IsPublished: true, IsListed: true } && (Publishes || !before.Settings.IsListed))
        {
            yield return language.L("The public home page will list the event.");
        }

        if (before.Settings.IsPublished && !after.Settings.IsPublished)
        {
            yield return language.L("The link and its QR code stop working. Tickets stay valid, and no email is sent.");
            var pending = before.Places.Held + before.Places.Offered + before.Places.Waiting;
            if (pending > 0)
            {
                yield return language.N(
                    "{count} place is held, offered or waited for. It gets no ticket while the page is unpublished.",
                    "{count} places are held, offered or waited for. None gets a ticket while the page is unpublished.",
                    pending
                );
            }
        }
        else if (after.Phase != before.Phase && after.Phase is not (SignUpPhase.Open or SignUpPhase.Paused))
        {
            yield return language.L("With these times, the page accepts no sign-ups at present.");
        }
    }

    private IEnumerable<string> DescribeTypes()
    {
        foreach (var former in before.Types.Where(type => after.Types.All(kept => kept.Type != type.Type)))
        {
            yield return language.L(
                "“{type}” leaves the form. Its tickets and held places stay, but its waiting list gets no new offers.",
                GetName(former)
            );
        }

        if (!after.Settings.IsPublished)
        {
            yield break;
        }

        foreach (var added in after.Types.Where(type => Publishes || before.Types.All(old => old.Type != type.Type)))
        {
            yield return language.L("Anyone can get a free “{type}” ticket.", GetName(added));
        }

        if (after.Types.Count == 0 && !rules.Types.IsEmpty && (Publishes || before.Types.Count > 0))
        {
            yield return rules.Event.HasSessions
                ? language.L("No ticket type is public, so new tickets have no type.")
                : language.L("No ticket type is public, so new tickets have no type and are valid on every day.");
        }
    }

    private IEnumerable<string> DescribeLimits()
    {
        if (rules.Event.HasSessions)
        {
            var limit = after.Settings.GetUpcomingLimit(hasSessions: true);
            if (Publishes || limit < before.Settings.GetUpcomingLimit(hasSessions: true))
            {
                yield return language.N(
                    "An email address can book {count} upcoming place, across all sessions.",
                    "An email address can book up to {count} upcoming places, across all sessions.",
                    limit
                );
            }

            yield break;
        }

        foreach (var places in after.Types.Prepend(after.Places))
        {
            var former = before.Types.Prepend(before.Places).FirstOrDefault(count => count.Type == places.Type);
            if (after.Settings.IsPublished && (places.Limit != former?.Limit || (Publishes && places.Type is null)))
            {
                yield return places.Type is null
                    ? DescribeLimit(places)
                    : language.L("“{type}”: {consequence}", GetName(places), DescribeLimit(places));
            }
        }
    }

    private IEnumerable<string> DescribeReminder()
    {
        if (
            after.Settings is { IsPublished: true, SendsReminder: true }
            && (Publishes || !before.Settings.SendsReminder)
        )
        {
            yield return language.L("Ticket holders get a reminder by email the day before, with a link to cancel.");
        }
    }

    private IEnumerable<string> DescribeWaitingList()
    {
        var offers = after.Places.Offered - before.Places.Offered;
        if (offers > 0)
        {
            yield return language.N(
                "{count} place is offered to the waiting list at once, by email.",
                "{count} places are offered to the waiting list at once, by email.",
                offers
            );
        }

        if (before.Settings.HasWaitingList && !after.Settings.HasWaitingList && after.Places.Waiting > 0)
        {
            yield return language.L("The waiting list takes no more people. Those who are on it keep their turn.");
        }
    }

    private string DescribeLimit(PlaceCount places)
    {
        if (places.CountTaken() - places.Limit is > 0 and { } excess)
        {
            return language.N(
                "The limit is already exceeded by {count} place. No ticket is cancelled.",
                "The limit is already exceeded by {count} places. No ticket is cancelled.",
                excess
            );
        }

        return places.Free is { } free
            ? language.N("{count} place will be free.", "{count} places will be free.", free)
            : language.L("The number of places is not limited.");
    }

    private IEnumerable<string> DescribeQuestions()
    {
        var former = before.Settings.Questions.Select(question => question.Text).ToList();
        var current = after.Settings.Questions.Select(question => question.Text).ToList();
        foreach (var text in former.Except(current, StringComparer.Ordinal))
        {
            yield return language.L("“{question}” is no longer asked. Its answers are kept under that wording.", text);
        }

        foreach (var text in current.Except(former, StringComparer.Ordinal))
        {
            yield return language.L("“{question}” is not put to those who have already signed up.", text);
        }
    }

    private string GetName(PlaceCount places) => AdmissionTexts.GetTypeName(rules, places.Type!);
}
