using Actors.ApiKit.Simulation;
using Actors.ApiKit.Simulation.Years;

namespace Actors.Permits.Tests.Simulation;

/// <summary>Each customer gets a permit for a week, which is checked, and applies for another.</summary>
internal sealed class PermitYear : YearWorld
{
    private const int TermDays = 7;

    private readonly Dictionary<int, SampleDossier> _dossiers = [];

    public override IEnumerable<string> BookkeepingMeasures => [OfficeWorld.RemovedDecisions];

    public override double? CountCustomers(Dictionary<string, double?> figures) => figures["permits.issued"];

    public override async Task<string> ServeAsync(Customer customer)
    {
        var form = PermitForm.Create(Applicant.Ada, new(customer.Day, Today.AddDays(TermDays)), Variation.Usual) with
        {
            Number = 500_100 + customer.Number,
            LastName = customer.Surname,
            Details = [],
        };
        var permit = (await Staff.PostAsync("/api/permits", form)).Required().Json;
        await NewVisitor().GetJsonAsync($"/api/v1/apt_validity_check/{form.Number}/{form.BirthDate:O}");

        var dossier = new SampleDossier()
            .WithNumber(600_100 + customer.Number)
            .WithName("Ada", customer.Surname)
            .WithState("initiated", Now)
            .WithDates(starts: null, ends: null);
        var metadata = dossier.Json["metadata"]!;
        metadata["created_at"] = Now.ToUnixTimeMilliseconds();
        metadata["received_at"] = null;
        metadata["processed_at"] = null;
        _dossiers[customer.Number] = dossier;
        await SendAsync(dossier);
        return permit.Text("id");
    }

    /// <summary>The permit is renewed. The dossier is sent back, for which the source dates it anew, and refused.</summary>
    public override async Task MoveAsync(Customer customer)
    {
        var term = new PermitTerm(Today.AddDays(TermDays), Today.AddDays(2 * TermDays));
        (await Staff.PostAsync($"/api/permits/{customer.Id}/renew", term)).Required();
        await SendAsync(_dossiers[customer.Number].WithState("initiated", Now));
        await SettleAsync();
        await SendAsync(_dossiers[customer.Number].WithState("refused", Now));
    }

    public override async Task RenameAsync(string name) =>
        (await Staff.PutAsync("/api/permits/details/plate", new { name, audience = "staff" })).Required();

    public override async Task<bool> TryCorrectAsync(Customer customer) =>
        (await Staff.DeleteAsync($"/api/permits/{customer.Id}")).Required().IsSuccess;

    protected override Task OpenAsync() => RenameAsync("Plate");

    private async Task SendAsync(SampleDossier dossier) =>
        (await Staff.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json)).Required();
}
