using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Notifications;

/// <summary>The series that are running out, for the home page.</summary>
internal sealed record NotificationsToday(IReadOnlyList<ListedMessage> LastDates, TimeZoneInfo Zone) : IHomeSummary
{
    public IEnumerable<AttentionItem> ListProblems(ConsoleState state, Func<DateTimeOffset?, string> formatTime)
    {
        var language = state.PageLanguage;
        foreach (var last in LastDates)
        {
            // The home page is not audited, so it names no user, and shows only a title that is public.
            var day = language.FormatLongDate(DateOnly.FromDateTime(Zone.ToLocalTime(last.Due)));
            var title = last.Everyone || last.TopicId is not null ? last.Summary : null;
            string?[] details =
            [
                title,
                last.TopicName ?? last.Group,
                language.L("The last date of this series is {date}.", day),
            ];
            yield return new(
                Icons.Named("bell"),
                IsUrgent: false,
                language.L("A repeated notification is running out"),
                string.Join(" · ", details.OfType<string>()),
                language.L("Review the series"),
                NotificationLinks.GetMessageUrl(last.Reference)
            );
        }
    }
}
