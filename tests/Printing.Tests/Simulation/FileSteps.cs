using Actors.Api.Printing;
using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>How a document is sent.</summary>
internal enum Route
{
    /// <summary>print-api's upload.</summary>
    Form,

    /// <summary>The upload of the print page.</summary>
    Page,

    /// <summary>The sender's personal printer.</summary>
    PrintDialog,
}

/// <summary>The options that a sender chooses.</summary>
internal enum Choice
{
    Plain,
    TwoSided,
    FirstPage,
    TwoCopies,
    TwoSidedTwice,
    FirstThreePages,
}

/// <summary>Who asks for a change to a file.</summary>
internal enum Actor
{
    Sender,
    Desk,
    Stranger,
}

/// <summary>A step about the newest upload of a document.</summary>
internal abstract record FileStep(Document Document) : Step<ShopWorld>
{
    protected static Layout GetLayout(Choice choice) =>
        choice switch
        {
            Choice.TwoSided => new(TwoSided: true),
            Choice.FirstPage => new("1"),
            Choice.TwoCopies => new(Copies: 2),
            Choice.TwoSidedTwice => new(Copies: 2, TwoSided: true),
            Choice.FirstThreePages => new("1-3"),
            _ => new(),
        };

    protected static object ToOptions(Layout layout) =>
        new
        {
            layout.Pages,
            layout.Copies,
            two_sided = layout.TwoSided,
        };

    protected override bool IsPossibleIn(ShopWorld world) => world.HasFile(Document);

    protected bool IsValid(Choice choice) =>
        GetLayout(choice).CountSheets(Document) <= ShopWorld.MaxSheets
        && (choice is not Choice.FirstThreePages || (int)Document >= 3);

    protected Upload GetUpload(ShopWorld world) => world.FindUpload(Document)!;
}

/// <summary>A member or a guest sends a document, and gets a PIN.</summary>
[Step(
    StepAttribute.Basics,
    "POST /print/file",
    "POST /print/file/{pin}",
    "PUT /api/print/files/{pin}/document",
    "POST /ipp/print/{key}",
    Weight = 25
)]
internal sealed record Send(Document Document, Route Route, Choice Choice) : FileStep(Document)
{
    private Person? Owner => ShopWorld.GetOwner(Document);

    /// <remarks>One choice of options is enough for a sender who will be refused.</remarks>
    protected override bool IsPossibleIn(ShopWorld world) =>
        !world.HasFile(Document)
        && IsValid(Choice)
        && (MayPrint(world) || Choice is Choice.Plain)
        && (Route is not Route.PrintDialog || (MayPrint(world) && FindPrinter(world) is not null));

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var name = $"{Document}{world.Ledger.Uploads.Count + world.Lost.Count + 1}.pdf";
        var pdf = PdfBuilder.WithPageCount((int)Document);
        var layout = Route is Route.PrintDialog ? new() : GetLayout(Choice);
        var pin =
            Route is Route.PrintDialog
                ? await PrintByIppAsync(world, name, pdf)
                : await UploadAsync(world, name, pdf, layout);
        if (pin is null)
        {
            return Outcome.Refused;
        }

        var file = await world.Public.GetJsonAsync($"/api/print/files/{pin}");
        var account = Owner is { } person ? world.FindMember(person)!.Text("id") : $"{Document}";
        var upload = new Upload(name, Document, account, pin, file.Text("storedName"), file.Time("expiresAt")!.Value)
        {
            Layout = layout,
        };
        var isKeptAsPromised = (upload.ExpiresAt - world.Now - ShopWorld.GetLifetime(upload)).Duration() < World.Margin;
        Invariant.Holds("printing: a file is kept for its retention period", isKeptAsPromised, $"{upload}");
        world.Ledger.Uploads = world.Ledger.Uploads.Add(upload);
        return Outcome.Done;
    }

    private bool MayPrint(ShopWorld world) => Owner is { } person ? world.MayPrint(person) : world.AllowsGuests;

    private OwnPrinter? FindPrinter(ShopWorld world) => Owner is { } person ? world.FindPrinter(person) : null;

    private async Task<string?> UploadAsync(ShopWorld world, string filename, byte[] pdf, Layout layout)
    {
        var identity = Owner is { } person ? world.GetIdentity(person) : null;
        var phone = world.GetPhone(Document);
        var registered = await phone.PostAsync(
            "/print/file",
            new
            {
                identity?.Surname,
                number = identity?.UnionNumber,
                filename,
                options = ToOptions(layout),
            }
        );
        var mayPrint = MayPrint(world);
        Invariant.Holds(
            "printing: exactly the members and the allowed guests can upload",
            registered.IsSuccess == mayPrint,
            $"{registered}"
        );
        if (!mayPrint)
        {
            return null;
        }

        var pin = registered.Json.Text("pin");
        var content = new ByteArrayContent(pdf) { Headers = { ContentType = new("application/pdf") } };
        var uploaded =
            Route is Route.Form
                ? await phone.PostAsync($"/print/file/{pin}", content)
                : await phone.PutAsync($"/api/print/files/{pin}/document", content);
        uploaded.Required();
        return pin;
    }

    private async Task<string> PrintByIppAsync(ShopWorld world, string name, byte[] pdf)
    {
        var printer = FindPrinter(world)!;
        var request = IppClient.BuildRequest(
            new(printer.Page, printer.Address, Member: default),
            IppPrinter.Operation.PrintJob,
            [new(IppTag.Name, "job-name", name)]
        );
        (
            await world.Public.PostAsync(
                new Uri(printer.Address).AbsolutePath,
                new ByteArrayContent([.. request, .. pdf])
            )
        ).Required();

        // IPP has no ID of a request, so a repeated one is another document.
        world.RememberRequest(send: null);
        var job = (await world.Public.GetJsonAsync(printer.Page)).Items("jobs").Find(job => job.Text("name") == name);
        Invariant.Holds(
            "printing: a document from the print dialog gets a PIN",
            job?["pin"] is not null,
            $"{name}: {job}"
        );
        return job.Text("pin");
    }
}

/// <summary>A sender chooses other options.</summary>
[Step(StepAttribute.Basics, "PATCH /print/file/{pin}", Weight = 25)]
internal sealed record ChangeOptions(Document Document, Choice Choice) : FileStep(Document)
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var reply = await world
            .GetPhone(Document)
            .PatchAsync($"/print/file/{upload.Pin}", new { options = ToOptions(GetLayout(Choice)) });
        Invariant.Holds(
            "printing: exactly the options that fit a file are accepted",
            reply.IsSuccess == IsValid(Choice),
            $"{reply}"
        );
        if (reply.IsSuccess)
        {
            world.Ledger.Update(upload with { Layout = GetLayout(Choice) });
        }

        return reply.Outcome;
    }
}

/// <summary>Someone deletes a file. A stranger knows the PIN, and has a surname and a number too.</summary>
[Step("cancelling", "DELETE /print/file/{pin}", "DELETE /api/print/desk/files/{fileId}", Weight = 35)]
internal sealed record DeleteFile(Document Document, Actor Actor) : FileStep(Document)
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var owner = ShopWorld.GetOwner(Document);
        var stranger = owner is Person.Ada ? Person.Bob : Person.Ada;
        var identity = world.GetIdentity(Actor is Actor.Stranger ? stranger : owner ?? Person.Ada);
        var path = $"/print/file/{upload.Pin}?surname={identity.Surname}&number={identity.UnionNumber}";
        var reply = Actor switch
        {
            Actor.Sender => await world.GetPhone(Document).DeleteAsync(path),
            Actor.Desk => await world.Staff.DeleteAsync(world.GetDeskPath(Document)),
            _ => await world.Public.DeleteAsync(path),
        };
        Invariant.Holds(
            "bystanders: only its sender and staff can delete a file",
            reply.IsSuccess == Actor is not Actor.Stranger,
            $"{reply}"
        );
        if (reply.IsSuccess)
        {
            var content = await world.Public.GetAsync($"/print/static/{upload.StoredName}");
            Invariant.Holds(ShopInvariants.StaysGone, !content.IsSuccess, $"{upload.Name} can be downloaded.");
            world.Ledger.Update(upload with { IsDeleted = true });
        }

        return reply.Outcome;
    }
}

/// <summary>A member creates a printer for the print dialog.</summary>
[Step("personal printers", "POST /api/print/printers", Weight = 20, IsIdempotent = false)]
internal sealed record CreatePrinter(Person Person) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.MayPrint(Person) && world.FindPrinter(Person) is null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var identity = world.GetIdentity(Person);
        var created = await world.Public.PostAsync(
            "/api/print/printers",
            new { identity.Surname, number = identity.UnionNumber }
        );
        var page = $"/api/print/printers/{created.Required().Json["secret"]}";
        world.Printers.Add(
            new(world.FindMember(Person)!.Text("id"), page, (await world.Public.GetJsonAsync(page)).Text("address"))
        );
        return Outcome.Done;
    }
}

/// <summary>A member or staff revoke a personal printer.</summary>
[Step(
    "personal printers",
    "DELETE /api/print/printers/{secret}",
    "DELETE /api/print/members/by-id/{memberId}/printers"
)]
internal sealed record RevokePrinter(Person Person, bool ByStaff) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.FindPrinter(Person) is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var printer = world.FindPrinter(Person)!;
        var reply = ByStaff
            ? await world.Staff.DeleteAsync($"{world.GetMemberPath(Person)}/printers")
            : await world.Public.DeleteAsync(printer.Page);
        world.Printers[world.Printers.IndexOf(printer)] = printer with { IsRevoked = true };
        return reply.Required().Outcome;
    }
}
