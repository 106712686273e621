namespace Actors.ApiKit;

internal sealed partial class MarkerScenario
{
    private const string Concert = "concert";

    /// <summary>An event that retention cannot anonymise as a whole, because one of its tickets stays valid.</summary>
    private const string Season = "season";

    private async Task PlantAttendeesAsync()
    {
        await PutAsync($"/api/campaigns/{Concert}", new { name = "Concert" });
        await PutAsync($"/api/campaigns/{Season}", new { name = "Season" });
        var subscription = new { data = new { name = Subscriber.Mark("name") }, validity_end = _startedAt.AddYears(5) };
        await AddTicketAsync(Season, subscription);

        var door = await AddReaderAsync(Volunteer.Mark("door"));
        var offlineDoor = await AddReaderAsync(Volunteer.Mark("offlinedoor"));
        foreach (var person in Users)
        {
            await PlantScannedTicketAsync(person, door, offlineDoor);
            await PlantOtherTicketsAsync(person, door);
        }

        await PostAsync($"/api/campaigns/{Concert}/mailing", new { subject = "Your ticket", text = "See you soon." });
    }

    private async Task PlantScannedTicketAsync(MarkedPerson person, string door, string offlineDoor)
    {
        var ticket = new
        {
            data = new { name = person.Mark("ticketname"), company = person.Mark("company") },
            metadata = new { email = person.MarkEmail("ticketemail"), diet = person.Mark("diet") },
            note = person.Mark("note"),
            barcodes = new[] { $"{Guid.NewGuid():N}" },
        };
        var certificate = await AddTicketAsync(Concert, ticket);
        await UploadScanAsync(door, TallyCampaign.CreateScan(certificate));
        var message = new { subject = $"For {person.Mark("ticketname")}", text = "Hello {name}" };
        var audience = new { search = certificate };
        await PutAsync($"/api/campaigns/{Concert}/messages/{Guid.NewGuid()}", new { message, audience });

        // A second entry, admitted offline, is a conflict.
        var secondEntry = new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp = TallyCampaign.UnixSecondsNow,
            offline = true,
        };
        await UploadScanAsync(offlineDoor, secondEntry);
    }

    private async Task PlantOtherTicketsAsync(MarkedPerson person, string door)
    {
        await AddTicketAsync(Season, new { data = new { name = person.Mark("seasonname") } });

        var lost = await AddTicketAsync(Concert, new { data = new { name = person.Mark("replacedname") } });
        await PostAsync($"/api/campaigns/{Concert}/certificates/{lost}/replace");

        var booking = new
        {
            buyerName = person.Mark("buyername"),
            buyerEmail = person.MarkEmail("buyeremail"),
            tickets = new[] { new { id = Guid.NewGuid() } },
        };
        await PostAsync($"/api/campaigns/{Concert}/bookings", booking);

        string[] row =
        [
            person.Mark("importsurname"),
            person.Mark("importfirstname"),
            person.MarkEmail("importemail"),
            person.Mark("importseat"),
        ];
        var csv = $"Nom;Prénom;E-mail;Place\n{string.Join(';', row)}\n";
        using var file = new StringContent(csv, Encoding.UTF8, "text/csv");
        await PostAsync($"/api/campaigns/{Concert}/import?keep=4", file);

        var walkIn = new
        {
            certificate = Guid.NewGuid(),
            firstName = person.Mark("walkinfirstname"),
            surname = person.Mark("walkinsurname"),
            email = person.MarkEmail("walkinemail"),
        };
        await PostAsVisitorAsync($"/pointage/walk-ins?uuid={door}", new { walkIns = new[] { walkIn } });
    }

    /// <summary>Sends emails that belong to no record to the addresses of the person's records.</summary>
    private async Task SendTestTicketsAsync(MarkedPerson person)
    {
        var message = new { subject = "Your ticket", text = "See you soon." };
        foreach (var field in (string[])["ticketemail", "linkemail", "printeremail", "staffemail"])
        {
            await PostAsync($"/api/campaigns/{Concert}/mailing/test", new { to = person.MarkEmail(field), message });
        }
    }

    private async Task<string> AddTicketAsync(string campaign, object ticket) =>
        (string)(await PostAsync($"/qrcode/{campaign}/save-certificate/", ticket))["data"]!["uuid"]!;

    private async Task<string> AddReaderAsync(string name)
    {
        var reader = new
        {
            name,
            gate = Volunteer.Mark("gate"),
            enable_tallying = true,
            walk_ins = true,
        };
        return (string)(await PostAsync($"/qrcode/{Concert}/save-reader/", reader))["data"]!["uuid"]!;
    }

    private Task<JsonNode> UploadScanAsync(string reader, object scan) =>
        PostAsVisitorAsync($"/pointage/?uuid={reader}", new { events = new[] { scan }, since = 1 });
}
