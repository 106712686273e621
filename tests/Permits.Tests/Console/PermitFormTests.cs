namespace Actors.Permits.Tests.StaffConsole;

/// <summary>Tests that a form keeps what a colleague changes while it is open. Its settings need their own host.</summary>
public sealed class PermitFormTests(ConsoleHost host) : IClassFixture<ConsoleHost>
{
    [Fact]
    public async Task Correction_KeepsAColleaguesChange_UnlessThatWasANewHolder()
    {
        var values = new
        {
            lastName = "Lovelace",
            starts = "2026-01-01",
            ends = "2026-12-31",
            purpose = "Stall",
        };
        var path = $"/api/permits/{(await host.PostAsync("/api/permits", values))["id"]}";
        await using var page = await host.OpenPageAsync(path.Replace("/api/", "/console/", StringComparison.Ordinal));

        await page.ClickAsync("Correct the permit");
        await host.PutAsync(path, values with { purpose = "Terrace" });
        await page.FillAsync("Email", "ada@example.org");
        await page.SubmitAsync();

        var permit = await host.GetAsync(path);
        Assert.Equal(("Terrace", "ada@example.org"), ((string?)permit["purpose"], (string?)permit["email"]));

        await page.ClickAsync("Correct the permit");
        await host.PutAsync(path, values with { lastName = "Hopper" });
        await page.FillAsync("Date of birth", "1990-12-10");
        await page.SubmitExpectingErrorAsync("changed while you were editing");
    }

    [Fact]
    public async Task Detail_Renamed_StaysHiddenAsAColleagueHasDecided()
    {
        const string DetailPath = "/api/permits/details/plate";
        await host.PutAsync(DetailPath, new { name = "Plate", audience = "public" });
        await using var page = await host.OpenPageAsync("/console/permits/options");

        await page.ClickAsync("Edit");
        await host.PutAsync(DetailPath, new { name = "Plate", audience = "office" });
        await page.FillAsync("Name", "Number plate");
        await page.SubmitAsync();

        var detail = await host.GetAsync(DetailPath);
        Assert.Equal(("Number plate", "office"), ((string?)detail["name"], (string?)detail["audience"]));
    }

    [Theory]
    [InlineData(true, "M12")]
    [InlineData(false, null)]
    public async Task NewHolder_KeepsTheDetails_OnlyIfThatIsTicked(bool keeps, string? expected)
    {
        const string DetailPath = "/api/permits/details/pitch";
        await host.PutAsync(DetailPath, new { name = "Pitch", audience = "office" });
        var values = new
        {
            lastName = $"Girard {keeps}",
            starts = "2026-01-01",
            ends = "2026-12-31",
            details = new { pitch = "M12" },
        };
        var path = $"/api/permits/{(await host.PostAsync("/api/permits", values))["id"]}";
        await using var page = await host.OpenPageAsync(path.Replace("/api/", "/console/", StringComparison.Ordinal));

        await page.ClickAsync("Correct the permit");
        await page.FillAsync("Last name", keeps ? "Haddad" : "Okafor");
        await page.SelectAsync("Same person or another?", "A new holder");
        await page.SetCheckboxAsync("Keep these details: Pitch M12", keeps);
        await page.SubmitAsync();

        var permit = await host.GetAsync(path);
        using var removal = await host.AdminClient.DeleteAsync(
            DetailPath.ToUri(),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(expected, (string?)permit["details"]?["pitch"]);
    }

    [Fact]
    public async Task Reminders_SwitchedOn_KeepAColleaguesText()
    {
        await using var page = await host.OpenPageAsync("/console/permits/options");

        await page.ClickAsync("Set up reminders");
        await host.PutAsync("/api/permits/reminders", new { isEnabled = false, instructions = "Call us." });
        await page.SetCheckboxAsync("Remind holders by email");
        await page.SubmitAsync();

        var saved = await host.GetAsync("/api/permits/reminders");
        Assert.Equal((true, "Call us."), ((bool)saved["isEnabled"]!, (string?)saved["instructions"]));
    }

    [Theory]
    [InlineData(
        "options",
        "Choose the recipients",
        "Recipients of the monthly reports",
        "Recipients of the weekly figures"
    )]
    [InlineData("source", null, "First name", "Nationality")]
    public async Task TwoOpenForms_EachChangingOneField_SaveBoth(string name, string? button, string one, string other)
    {
        await using var first = await OpenAsync();
        await using var second = await OpenAsync();

        await first.FillAsync(one, "one@example.org");
        await first.SubmitAsync();
        await second.FillAsync(other, "other@example.org");
        await second.SubmitAsync();

        await using var third = await OpenAsync();
        Assert.Equal("one@example.org", third.FindField(one).GetAttribute("value"));
        Assert.Equal("other@example.org", third.FindField(other).GetAttribute("value"));

        async Task<ConsolePage> OpenAsync()
        {
            var page = await host.OpenPageAsync($"/console/permits/{name}");
            if (button is not null)
            {
                await page.ClickAsync(button);
            }

            return page;
        }
    }
}
