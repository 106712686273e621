using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Compares each file on its sender's phone and at the help desk with what has happened to it.</summary>
internal sealed class FileInvariants(ShopWorld world, Dictionary<string, string> facts)
{
    private Ledger Ledger => world.Ledger;

    public async Task CheckAsync()
    {
        var rows = await world.Staff.ListAsync("/api/print/desk/files");
        var live = Ledger.Uploads.FindAll(world.IsLive);
        Invariant.Agree(
            "views: the help desk lists the files that exist",
            "files",
            ("their senders", string.Join(", ", live.Select(upload => upload.Name).Order(StringComparer.Ordinal))),
            ("the desk", string.Join(", ", rows.Select(row => row.Text("name")).Order(StringComparer.Ordinal)))
        );
        world.Desk.Clear();
        foreach (var row in rows)
        {
            world.Desk[row.Text("name")] = (
                row,
                await world.Staff.GetJsonAsync($"/api/print/desk/files/{row["id"]}/release")
            );
        }

        await CheckCountsAsync(rows);
        foreach (var upload in Ledger.Uploads.Concat(world.Lost))
        {
            var reply = await world.Public.GetAsync($"/api/print/files/{upload.Pin}");
            if (live.Contains(upload))
            {
                CheckFile(upload, reply.Required().Json);
            }
            else
            {
                Invariant.Holds(
                    ShopInvariants.StaysGone,
                    reply.Status is HttpStatusCode.NotFound,
                    $"{upload.Name}: {reply}"
                );
                await CheckCleanUpAsync(upload);
            }
        }
    }

    private static string GetStage(string state) =>
        state switch
        {
            "" or "queued" or "printing" => "waiting",
            "taken" or "done" => "printed",
            _ => "failed",
        };

    private async Task CheckCountsAsync(List<JsonNode> rows)
    {
        var counts = await world.Staff.GetJsonAsync("/api/print/desk/counts");
        foreach (var stage in (string[])["waiting", "printed", "failed"])
        {
            var listed = rows.Count(row => row.Text("stage") == stage);
            Invariant.Agree(
                "views: the help desk counts what it lists",
                stage,
                ("the list", listed),
                ("the count", counts.Number(stage))
            );
        }
    }

    /// <summary>An hourly job deletes the content of expired files.</summary>
    private async Task CheckCleanUpAsync(Upload upload)
    {
        if (world.Now - upload.ExpiresAt > TimeSpan.FromHours(2) && !world.Installation.WasRestored)
        {
            var content = await world.Public.GetAsync($"/print/static/{upload.StoredName}");
            Invariant.Holds(ShopInvariants.StaysGone, !content.IsSuccess, $"{upload.Name}: {content.Status}");
        }
    }

    private void CheckFile(Upload upload, JsonNode file)
    {
        var (row, release) = world.Desk[upload.Name];
        Invariant.Agree(
            "views: a file is as its sender left it",
            upload.Name,
            (
                "the sender",
                (upload.Layout, (int)upload.Document, upload.Layout.CountSheets(upload.Document), upload.ExpiresAt)
            ),
            (
                "the phone",
                (
                    Layout.Read(file["options"]!),
                    file.Number("pages"),
                    file.Number("sheets"),
                    file.Time("expiresAt")!.Value
                )
            )
        );
        new PrintInvariants(world, upload, file, row).Check();
        CheckOwner(upload, row);
        CheckAllowance(upload, file["allowance"]);
        CheckRelease(upload, release);
        world.CheckSeparately(() => CheckSheetsAtDesk(upload, row));
        Invariant.Agree(
            "views: the help desk files a print under the stage of its state",
            upload.Name,
            ("its state", GetStage(row.Text("state"))),
            ("the desk", row.Text("stage"))
        );
        var charges = ShopInvariants.Join(
            row.Items("charges")
                .Select(charge => (charge.Number("sheets"), charge.Number("released"), charge.Flag("isRefunded")))
        );
        facts[upload.Name] = $"{upload.Layout}, {release["released"]} released, charged {charges}";
    }

    private void CheckOwner(Upload upload, JsonNode row)
    {
        var member = world.Members.Find(member => member.Text("id") == upload.Account);
        Invariant.Agree(
            "views: the help desk names a file's owner",
            upload.Name,
            ("the members", (member?.Text("surname") ?? "", upload.IsGuest)),
            ("the desk", (row.Text("owner").Split(' ')[0], row.Flag("isGuest")))
        );
    }

    private void CheckAllowance(Upload upload, JsonNode? allowance)
    {
        // The phone is not told the allowance while its job is in progress.
        if (allowance is null && Ledger.Prints.Exists(print => print.Upload == upload.Name && print.IsOpen))
        {
            return;
        }

        var left = world.FindRefusal(upload) is not null ? 0 : world.Allowances.GetLeft(upload.Account);
        Invariant.Agree(
            ShopInvariants.Charges,
            $"sheets left for {upload.Name}",
            ("the paper", left < 0 ? 0 : left),
            ("the phone", (int?)allowance?["left"])
        );
    }

    private void CheckRelease(Upload upload, JsonNode release)
    {
        const string invariant = "printing: staff release the sheets that a print exceeds its limit by";
        Invariant.Agree(
            invariant,
            $"released for {upload.Name}",
            ("staff", upload.Released),
            ("the desk", release.Number("released"))
        );
        if (world.FindRefusal(upload) is not null)
        {
            return;
        }

        var print = new Print(
            upload.Name,
            upload.Account,
            Terminal.Kiosk,
            upload.Layout,
            release.Number("sheets"),
            world.Now
        );
        var excess = world.Allowances.CountExcess(upload.Account, print);

        // The sender's other files at the desk may get the free sheets first.
        var hasRival = Ledger.Uploads.Exists(other =>
            other != upload
            && other.Account == upload.Account
            && world.Desk.GetValueOrDefault(other.Name).Row?["release"] is not null
        );
        var shown = release.Number("excess");
        Invariant.Holds(
            invariant,
            shown == excess || (hasRival && shown > excess),
            $"{upload.Name} exceeds it by {excess}: {release}"
        );
    }

    /// <summary>Staff take payment by this number. It is larger if the last terminal printed on one side.</summary>
    private static void CheckSheetsAtDesk(Upload upload, JsonNode row)
    {
        int[] sheets =
        [
            upload.Layout.CountSheets(upload.Document),
            (upload.Layout with { TwoSided = false }).CountSheets(upload.Document),
        ];
        Invariant.Holds(
            "views: the help desk shows the sheets of a file's current options",
            sheets.Contains(row.Number("sheets")),
            $"{upload.Name} takes {sheets[0]}, and the desk says {row["sheets"]}"
        );
    }
}
