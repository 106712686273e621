using Actors.SystemTests.Faults;

namespace Actors.SystemTests.Portal;

internal sealed class MeetingClerk(JsonClient staff, int seed) : Clerk(staff, seed)
{
    public const string Server = "visio";

    public override Task SetUpAsync() => BookAsync(count: 10);

    protected override bool IsHers(PortalRecord record) =>
        record.Path.StartsWith(PortalRecord.Meetings, StringComparison.Ordinal);

    protected override ClerkTask[] ListTasks() =>
        [
            Do("book meetings", () => BookAsync(count: 3)),
            Change("move a meeting", IsOpen, meeting => RescheduleAsync(meeting, new { start = ChooseStart() })),
            Change("correct a subject", IsOpen, meeting => RescheduleAsync(meeting, new { name = InventName() })),
            Change("change the place", IsOpen, meeting =>
                RescheduleAsync(meeting, new { start = meeting.Json["start"], place = InventName() })
            ),
            Change("add a guest", IsOpen, meeting => AddLinkAsync(GetPath(meeting), "user")),
            Change("add a host", IsOpen, meeting => AddLinkAsync(GetPath(meeting), "agent")),
            Change("revoke a link", HasLink, meeting =>
                Staff.DeleteAsync($"{GetPath(meeting)}/links/{FindLink(meeting)!["id"]}")
            ),
            Change("switch the shared link", IsOpen, SwitchSharedLinkAsync),
            Change("cancel a meeting", IsOpen, meeting => Staff.PostAsync($"{GetPath(meeting)}/cancel")),
            Change("close a meeting", IsOpen, meeting => Staff.PostAsync($"{GetPath(meeting)}/close")),
            Change("erase a participant", HasLink, meeting =>
                EraseAsync((string?)FindLink(meeting)!["name"], "meeting-participant")
            ),
            Change("erase a meeting", _ => true, meeting => EraseAsync((string?)meeting.Json["name"], "meeting")),
        ];

    private static string GetPath(PortalRecord meeting) => $"{PortalRecord.Meetings}/{meeting.Id}";

    private static bool IsOpen(PortalRecord meeting) => meeting.Json["closed"] is null;

    private static bool HasLink(PortalRecord meeting) => IsOpen(meeting) && FindLink(meeting) is not null;

    private static JsonNode? FindLink(PortalRecord meeting) =>
        meeting.Json["links"]!["items"]!.AsArray().FirstOrDefault(link => link!["revoked"] is null);

    private DateTimeOffset ChooseStart() =>
        new DateTimeOffset(2090, 1, 1, 0, 0, 0, TimeSpan.Zero).AddHours(Random.Next(10_000));

    private async Task BookAsync(int count)
    {
        for (var booked = 0; booked < count; booked++)
        {
            var request = new
            {
                slug = Server,
                idempotentId = InventName(),
                name = InventName(),
                start = ChooseStart(),
            };
            var meeting = await Staff.PostAsync(PortalRecord.Meetings, request);

            // The link's event would hide that the creation has none, so some meetings get no link.
            if (booked > 0)
            {
                await AddLinkAsync($"{PortalRecord.Meetings}/{meeting["id"]}", "user");
            }
        }
    }

    private Task<JsonNode> RescheduleAsync(PortalRecord meeting, object body) =>
        Staff.PostAsync($"{GetPath(meeting)}/reschedule", body);

    private Task<JsonNode> AddLinkAsync(string path, string role) =>
        Staff.PostAsync(
            $"{path}/links",
            new
            {
                id = InventName(),
                name = InventName(),
                role,
            }
        );

    private Task<JsonNode> SwitchSharedLinkAsync(PortalRecord meeting) =>
        meeting.Is("invitationOnly")
            ? Staff.DeleteAsync($"{GetPath(meeting)}/invitation-only")
            : Staff.PutAsync($"{GetPath(meeting)}/invitation-only", new { });
}
