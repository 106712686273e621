using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>Ticket emails and messages that version 2.2.0 leaves sent, queued or requested.</summary>
/// <remarks>The mail server defers the first email to an address that starts with "grey-".</remarks>
internal sealed class WaitingEmails(JsonClient admin, Installation installation)
{
    private const string CampaignPath = "/api/campaigns/gala";

    private static readonly object s_wording = new { subject = "Gala", text = "Hello" };

    private readonly string _queuedMessage = $"{CampaignPath}/messages/{Guid.NewGuid()}";
    private readonly string _stoppedMessage = $"{CampaignPath}/messages/{Guid.NewGuid()}";
    private string _blockedTicket = "";

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        await admin.PutAsync(CampaignPath, new { name = "Gala" });
        await AddTicketAsync("Ann", " ann+1@gala.example.org ");
        await AddTicketAsync("Bob", "grey-bob@gala.example.org");
        _blockedTicket = await AddTicketAsync("Cleo", "grey-cleo@gala.example.org");
        await admin.PostAsync($"{CampaignPath}/mailing", s_wording);
        await AddTicketAsync("Dan", "grey-dan@gala.example.org");
        await AddTicketAsync("Eve", "grey-eve@gala.example.org");
        await admin.PutAsync(_queuedMessage, new { message = s_wording, audience = new { search = "Dan" } });
        await admin.PutAsync(_stoppedMessage, new { message = s_wording, audience = new { search = "Eve" } });
        await installation.WaitForRowAsync("tally_outbox WHERE message IS NULL AND state = 2");
        await installation.WaitForRowAsync("mail WHERE id LIKE '%@gala.%' GROUP BY state HAVING count(last_error) = 4");

        // Both take their email back from the mail queue.
        await admin.PatchAsync(_blockedTicket, new { blocked = true });
        await admin.PostAsync($"{_stoppedMessage}/stop");
        await installation.WaitForRowAsync("tally_outbox WHERE message IS NULL AND state = 0");
        await installation.WaitForRowAsync("tally_outbox WHERE message IS NOT NULL AND state = 0");
    }

    public async Task FinishAsync()
    {
        await WaitUntilSentAsync($"{CampaignPath}/mailing", 2);
        await WaitUntilSentAsync(_queuedMessage, 1);
        Assert.Equal(["ann+1", "grey-bob", "grey-dan"], ListRecipients());

        await admin.PatchAsync(_blockedTicket, new { blocked = false });
        await admin.PostAsync($"{_stoppedMessage}/resume");

        await WaitUntilSentAsync($"{CampaignPath}/mailing", 3);
        await WaitUntilSentAsync(_stoppedMessage, 1);
        Assert.Equal(["ann+1", "grey-bob", "grey-cleo", "grey-dan", "grey-eve"], ListRecipients());
    }

    /// <summary>Returns the ticket's path.</summary>
    private async Task<string> AddTicketAsync(string name, string email)
    {
        var ticket = new { data = new { name }, metadata = new { email } };
        var saved = await admin.PostAsync("/qrcode/gala/save-certificate", ticket);
        return $"{CampaignPath}/certificates/{saved["data"]!["uuid"]}";
    }

    /// <summary>Returns the local part of the address of each email in the mail queue, in any state.</summary>
    private IEnumerable<string> ListRecipients() =>
        installation
            .Query("SELECT id FROM mail WHERE id LIKE '%@gala.%'")
            .Select(id => id.Split('>', '@')[1])
            .Order(StringComparer.Ordinal);

    private Task WaitUntilSentAsync(string path, int count) =>
        Poll.UntilAsync(
            async () => (int)(await admin.GetAsync(path))["counts"]!["sent"]! == count,
            TestContext.Current.CancellationToken,
            $"{path} has sent {count} emails"
        );
}
