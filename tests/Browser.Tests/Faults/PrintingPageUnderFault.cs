namespace Actors.Browser.Tests.Faults;

/// <summary>A row of the <see cref="FaultTable"/> that needs a member and a print terminal.</summary>
public abstract class PrintingPageUnderFault : PhonePageUnderFault
{
    protected const string Surname = "Ivanov";
    protected const string MemberNumber = "1015000";

    protected override Task<string[]> PrepareSettingsAsync() => Task.FromResult<string[]>(["--Print:QR_TOKEN_TTL=300"]);

    /// <summary>Creates the member and a terminal named Hall, and returns the terminal with its token.</summary>
    protected async Task<JsonNode> CreateMemberAndTerminalAsync()
    {
        var member = new
        {
            username = Surname,
            union_number = MemberNumber,
            student_number = (string?)null,
        };
        await PostAsync("/print/is_union_member", new { users = new[] { member } });
        return (await PostAsync("/api/print/terminals", new { name = "Hall" }))!;
    }
}
