using Actors.ApiKit.Simulation;
using Actors.ApiKit.Simulation.Years;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Each customer becomes a member of a group, and prints a letter at a Windows terminal.</summary>
internal sealed class PrintYear : YearWorld
{
    private readonly Dictionary<int, string> _prints = [];
    private JsonNode _terminal = new JsonObject();
    private long _students;
    private long _graduates;

    public override double? CountCustomers(Dictionary<string, double?> figures) =>
        figures["printing.sheets"] - figures["printing.refunded"];

    public override async Task<string> ServeAsync(Customer customer)
    {
        var member = (await Staff.PostAsync("/api/print/members", Describe(customer, _students))).Required().Json;
        var phone = NewVisitor();
        var file = new
        {
            customer.Surname,
            number = member.Text("unionNumber"),
            filename = "letter.pdf",
        };
        var pin = (await phone.PostAsync("/print/file", file)).Required().Json.Text("pin");
        var pdf = new ByteArrayContent(PdfBuilder.WithPageCount(1))
        {
            Headers = { ContentType = new("application/pdf") },
        };
        (await phone.PostAsync($"/print/file/{pin}", pdf)).Required();

        var terminal = Public.WithToken(_terminal.Text("token"));
        var found = await terminal.GetJsonAsync($"/print/file/{pin}");
        (await terminal.GetAsync($"/print/static/{found["filename"]}")).Required();
        _prints[customer.Number] = (await phone.GetJsonAsync($"/api/print/files/{pin}")).Items("prints")[0].Text("id");
        return member.Text("id");
    }

    public override async Task MoveAsync(Customer customer) =>
        (await Staff.PutAsync($"/api/print/members/by-id/{customer.Id}", Describe(customer, _graduates))).Required();

    public override async Task RenameAsync(string name)
    {
        (await Staff.PatchAsync($"/api/print/terminals/{_terminal["id"]}", new { name })).Required();
        (await Staff.PutAsync($"/api/print/groups/{_students}", new { name })).Required();
    }

    public override async Task<bool> TryCorrectAsync(Customer customer) =>
        (await Staff.PutAsync($"/api/print/desk/prints/{_prints[customer.Number]}/refund")).Required().IsSuccess;

    protected override void ConfigureServices(IServiceCollection services) => ClockedFileStore.AddTo(services, Clock);

    protected override async Task OpenAsync()
    {
        _terminal = (await Staff.PostAsync("/api/print/terminals", new { name = "Library" })).Required().Json;
        _students = await AddGroupAsync("Students");
        _graduates = await AddGroupAsync("Graduates");
    }

    private static object Describe(Customer customer, long groupId) =>
        new
        {
            customer.Surname,
            unionNumber = $"{10_000 + customer.Number}",
            groupId,
        };

    private async Task<long> AddGroupAsync(string name) =>
        (long)(await Staff.PostAsync("/api/print/groups", new { name })).Required().Json["id"]!;
}
