namespace Actors.Bench.Width.Workloads;

/// <summary>Emails an event's tickets, prints its badges, and writes to its attendees.</summary>
internal sealed class TicketEmails : IWorkload
{
    private static readonly TimeSpan s_providerDelay = TimeSpan.FromMilliseconds(30);

    public string Name => "ticket-emails";

    public async Task RunAsync(Installation site)
    {
        var people = People.Generate(500 * site.Scale, seed: 14);
        var fair = await BenchEvent.CreateAsync(site, "fair");
        await fair.CreateTicketsAsync(people);
        await site.MeasureAsync(new("email tickets", MailLibrary.Floor), people.Length, () =>
            EmailTicketsAsync(site, fair, people)
        );
        site.Notes.Add($"{people.Length:N0} tickets took {site.Mail.Connections:N0} SMTP connections");

        await site.MeasureAsync(new("write to attendees", MailLibrary.Floor), people.Length, async () =>
        {
            var message = new { subject = "News for {name}", text = "Bring a coat." };
            await site.PutAsync($"{fair.Route}/messages/{Guid.NewGuid()}", new { message });
            await ReceiveAsync(site, people);
        });

        var few = People.Generate(50 * site.Scale, seed: 15);
        var talk = await BenchEvent.CreateAsync(site, "talk");
        await talk.CreateTicketsAsync(few);
        await site.MeasureAsync(new("print badges", Floor.RowRead), few.Length, () =>
            site.GetBytesAsync($"{talk.Route}/codes.pdf?format=l7160")
        );
        site.Mail.ReplyDelay = s_providerDelay;
        await site.MeasureAsync(new("email tickets, 30 ms per reply", MailLibrary.Floor), few.Length, () =>
            EmailTicketsAsync(site, talk, few)
        );
    }

    private static async Task EmailTicketsAsync(Installation site, BenchEvent fair, Person[] people)
    {
        await site.PostAsync(
            $"{fair.Route}/mailing",
            new { subject = "Your ticket", text = "Hello {name}, see you soon." }
        );
        await ReceiveAsync(site, people);
    }

    private static Task<string[]> ReceiveAsync(Installation site, Person[] people) =>
        Task.WhenAll(people.Select(person => site.Mail.ReceiveAsync(person.Email)));
}
