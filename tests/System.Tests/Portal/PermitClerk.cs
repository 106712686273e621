using Actors.SystemTests.Faults;

namespace Actors.SystemTests.Portal;

/// <summary>Keeps a register of entered and imported permits, and of those that dossiers grant.</summary>
internal sealed class PermitClerk(JsonClient staff, int seed) : Clerk(staff, seed)
{
    private const string Permits = PortalRecord.Permits;
    private const string CodeCampaign = "permits";

    private static readonly DateOnly s_starts = new(2026, 1, 1);
    private static readonly DateOnly s_ends = new(2089, 12, 31);

    /// <summary>The imports and bulk renewals that can be undone.</summary>
    private readonly List<string> _undoIds = [];

    private readonly HashSet<string> _permitsWithCode = [];
    private int _lastDossierNumber = 500_000;

    public override async Task SetUpAsync()
    {
        await Staff.PutAsync($"/api/campaigns/{CodeCampaign}", new { name = "Permits" });
        await EnterAsync(count: 12);
        await ImportAsync();
        await AcceptDossiersAsync();
    }

    protected override bool IsHers(PortalRecord record) => record.Path.StartsWith(Permits, StringComparison.Ordinal);

    protected override ClerkTask[] ListTasks() =>
        [
            Do("enter permits", () => EnterAsync(count: 2)),
            Do("import permits", ImportAsync),
            ChangeMany("renew permits", count: 2, IsRenewable, RenewAsync),
            new("undo an import or a renewal", TryUndoAsync),
            Change("correct a permit", IsEditable, permit => Staff.PutAsync(permit.Path, CreateForm(GetName(permit)))),
            Change("change a holder", IsEditable, permit => Staff.PutAsync(permit.Path, CreateForm(InventName()))),
            Change("renew a permit", IsRenewable, permit => Staff.PostAsync($"{permit.Path}/renew", GetNextTerm())),
            Change(
                "remove a term",
                permit => IsEditable(permit) && !IsRenewable(permit),
                permit => Staff.DeleteAsync($"{permit.Path}/terms/{GetNextTerm().Starts:O}")
            ),
            Change("issue a QR code", permit => !IsWithdrawn(permit), IssueCodeAsync),
            Change("withdraw a permit", permit => !IsWithdrawn(permit), WithdrawAsync),
            Change(
                "withdraw a permit that has a QR code",
                permit => _permitsWithCode.Contains(permit.Id),
                WithdrawAsync
            ),
            Change("reinstate a permit", IsWithdrawn, permit => Staff.PostAsync($"{permit.Path}/reinstate")),
            Change("delete a permit", permit => permit.Is("isManual"), permit => Staff.DeleteAsync(permit.Path)),
            Change("erase a holder", _ => true, permit => Staff.PostAsync("/api/privacy/erasures", Select(permit))),
            Do("accept dossiers", AcceptDossiersAsync),
            Change("correct a dossier", IsFromDossier, permit => SendDossierAsync(GetNumber(permit), "closed")),
            Change("reopen a dossier", IsFromDossier, permit => SendDossierAsync(GetNumber(permit), "received")),
            Change("delete a dossier", IsFromDossier, permit => Staff.DeleteAsync($"/api/dossiers/{permit.Id}")),
        ];

    private static string GetName(PortalRecord permit) => (string)permit.Json["lastName"]!;

    private static long GetNumber(PortalRecord permit) => (long)permit.Json["number"]!;

    private static bool IsFromDossier(PortalRecord permit) => !permit.Is("isManual");

    private static bool IsWithdrawn(PortalRecord permit) => permit.Json["withdrawnAt"] is not null;

    private static bool IsEditable(PortalRecord permit) => permit.Is("isManual") && !IsWithdrawn(permit);

    private static bool IsRenewable(PortalRecord permit) =>
        IsEditable(permit) && permit.Json["terms"]!.AsArray().Count == 1;

    private static PermitTerm GetNextTerm() => new(s_ends.AddDays(1), s_ends.AddYears(1));

    private static object Select(PortalRecord permit) =>
        new { records = new[] { new { kind = "dossier", id = permit.Id } } };

    private object CreateForm(string lastName) =>
        new
        {
            lastName,
            starts = s_starts,
            ends = s_ends,
            purpose = InventName(),
        };

    private async Task EnterAsync(int count)
    {
        for (var entered = 0; entered < count; entered++)
        {
            await Staff.PostAsync(Permits, CreateForm(InventName()));
        }
    }

    /// <summary>Imports new permits, and another purpose of a known one.</summary>
    private async Task ImportAsync()
    {
        var added = Enumerable.Range(0, 3).Select(_ => CreateRow(number: null, InventName()));
        var corrected = Take(count: 1, IsRenewable).Select(permit => CreateRow(GetNumber(permit), GetName(permit)));
        using var file = CreateFile("Permit number,Surname,Start date,End date,Purpose", added.Concat(corrected));
        RememberUndo((await Staff.PostAsync($"{Permits}/import?suggestions=true", file))["id"]);

        string CreateRow(long? number, string name) => $"{number},{name},{s_starts:O},{s_ends:O},{InventName()}";
    }

    private async Task RenewAsync(PortalRecord[] renewed)
    {
        var permits = renewed.Select(permit => new { id = permit.Id, term = GetNextTerm() });
        RememberUndo((await Staff.PostAsync($"{Permits}/renew", new { permits }))["importId"]);
    }

    private void RememberUndo(JsonNode? id)
    {
        if (id is not null)
        {
            _undoIds.Add((string)id!);
        }
    }

    private async Task<bool> TryUndoAsync()
    {
        if (_undoIds.Count == 0)
        {
            return false;
        }

        var id = _undoIds[Random.Next(_undoIds.Count)];
        _undoIds.Remove(id);
        return (int)(await Staff.PostAsync($"{Permits}/imports/{id}/undo"))["count"]! > 0;
    }

    private async Task IssueCodeAsync(PortalRecord permit)
    {
        await Staff.PostAsync($"/api/dossiers/{permit.Id}/certificate", new { campaignId = CodeCampaign });
        _permitsWithCode.Add(permit.Id);
    }

    private Task<JsonNode> WithdrawAsync(PortalRecord permit)
    {
        _permitsWithCode.Remove(permit.Id);
        return Staff.PostAsync($"{permit.Path}/withdraw");
    }

    private async Task AcceptDossiersAsync()
    {
        for (var accepted = 0; accepted < 3; accepted++)
        {
            _lastDossierNumber++;
            await SendDossierAsync(_lastDossierNumber, "closed");
        }
    }

    private Task<JsonNode> SendDossierAsync(long number, string state)
    {
        var dossier = new SampleDossier()
            .WithNumber(number)
            .WithName("Ada", InventName())
            .WithDates(s_starts, s_ends)
            .WithState(state, TimeProvider.System.GetUtcNow());
        return Staff.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
    }
}
