using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Calendar = Ical.Net.Calendar;

namespace Actors.Meetings;

/// <summary>Builds the iCalendar attachment of an invitation. <see cref="MailIdentity"/> adds its organizer.</summary>
internal static class CalendarAttachment
{
    private const int DefaultDurationMinutes = 30;

    private static readonly TimeSpan s_alarmLeadTime = TimeSpan.FromMinutes(15);

    /// <summary>Creates the attachment, or returns null if the start time is unknown.</summary>
    public static MailCalendar? Create(Invitation invitation, InvitationTexts texts)
    {
        if (GetTimeRange(invitation.Content, invitation.Link, texts.Zone) is not { } time)
        {
            return null;
        }

        var appointment = new CalendarEvent
        {
            Uid = MailCalendar.CreateUid($"{invitation.Meeting:N}-{invitation.CalendarId}"),
            Sequence = invitation.Sequence,
            DtStamp = ToUtc(invitation.RequestedAt),
            Start = ToUtc(time.Start),
            End = ToUtc(time.End),
            Summary = invitation.Title,
            Status = invitation.IsCancelled ? EventStatus.Cancelled : EventStatus.Confirmed,
            Transparency = TransparencyType.Opaque,
        };
        if (!invitation.IsCancelled)
        {
            appointment.Location = MeetingPlan.Parse(invitation.Content.Metadata, texts.Zone).Venue
                ?? texts.DefaultLocation;
            appointment.Url = new Uri(invitation.Url);
            appointment.Description = texts.GetCalendarDescription(invitation);
            appointment.Alarms.Add(
                new Alarm
                {
                    Action = AlarmAction.Display,
                    Description = invitation.Content.Name,
                    Trigger = new Trigger(Duration.FromTimeSpanExact(-s_alarmLeadTime)),
                }
            );
        }

        var method = invitation.IsCancelled ? MailCalendar.Cancel : MailCalendar.Publish;
        var calendar = new Calendar
        {
            Method = method,
            ProductId = MailCalendar.ProductId,
            Events = { appointment },
        };
        return new MailCalendar(method, new CalendarSerializer().SerializeToString(calendar)!);
    }

    /// <summary>
    /// Returns the start and end of the calendar event, or null if the start is unknown. Uses the planned times from
    /// the meeting's metadata, or else the period in which joining is allowed.
    /// </summary>
    public static (DateTimeOffset Start, DateTimeOffset End)? GetTimeRange(
        MeetingDefinition meeting,
        LinkDefinition? link,
        TimeZoneInfo zone
    )
    {
        var plan = MeetingPlan.Parse(meeting.Metadata, zone);
        if ((plan.Start ?? link?.NotBefore ?? meeting.NotBefore) is not { Year: <= MeetingPlan.MaxYear } start)
        {
            return null;
        }

        DateTimeOffset? end = null;
        if (plan.DurationMinutes is { } minutes)
        {
            end = start.AddMinutes(minutes);
        }
        else if (plan.Start is null)
        {
            end = link?.NotAfter ?? meeting.NotAfter;
        }

        return (start, end > start ? end.Value : start.AddMinutes(DefaultDurationMinutes));
    }

    private static CalDateTime ToUtc(DateTimeOffset time) => new(time.UtcDateTime, CalDateTime.UtcTzId);
}
