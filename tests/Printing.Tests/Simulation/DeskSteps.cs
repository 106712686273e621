using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>What guests may print in a day.</summary>
internal enum GuestPolicy
{
    Usual,
    Strict,
    Off,
}

/// <summary>Staff take payment for the sheets over the limit, and release them.</summary>
[Step(StepAttribute.Basics, "PUT /api/print/desk/files/{fileId}/release", Weight = 35)]
internal sealed record Release(Document Document) : FileStep(Document)
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.HasFile(Document)
        && (
            world.Desk[GetUpload(world).Name].Release.Number("excess") > 0
            || world.FindRefusal(GetUpload(world)) is not null
        );

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var status = world.Desk[upload.Name].Release;
        var path = $"{world.GetDeskPath(Document)}/release";
        var released = status.Number("released") + status.Number("excess");
        var tooMany = await world.Staff.PutAsync(path, new { released = released + 1 });
        Invariant.Holds("printing: staff can release only the excess", !tooMany.IsSuccess, $"{status}: {tooMany}");
        var reply = await world.Staff.PutAsync(path, new { released });
        if (world.FindRefusal(upload) is not null)
        {
            return reply.IsSuccess
                ? throw new ViolationException("printing: nothing is released that cannot print", $"{reply}")
                : Outcome.Refused;
        }

        // A release belongs to a file, whose waiting job takes it first. The sheets that this frees may be
        // missing already because the limit was lowered, or go to another file of a refused job.
        var isOtherOverLimit = world.Ledger.Uploads.Exists(other =>
            other.Account == upload.Account
            && other.Name != upload.Name
            && world.IsLive(other)
            && world.Desk[other.Name].Release.Number("excess") > 0
        );
        var goesToWaitingJob =
            world.Allowances.IsHeld(upload) && (world.Allowances.GetLeft(upload.Account) < 0 || isOtherOverLimit);
        world.Ledger.Update(upload with { Released = released });
        var after = await world.Staff.GetJsonAsync(path);
        world.CheckSeparately(() =>
            Invariant.Holds(
                "printing: a release covers its print",
                after.Number("excess") == 0 || goesToWaitingJob,
                $"{status} became {after}"
            )
        );
        return reply.Required().Outcome;
    }
}

/// <summary>Staff take back the released sheets that were not used.</summary>
[Step("help desk", "DELETE /api/print/desk/files/{fileId}/release", Weight = 50)]
internal sealed record WithdrawRelease(Document Document) : FileStep(Document)
{
    protected override bool IsPossibleIn(ShopWorld world) => world.HasFile(Document) && GetUpload(world).Released > 0;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var reply = await world.Staff.DeleteAsync($"{world.GetDeskPath(Document)}/release");
        var isPrinting = world.Allowances.IsHeld(upload);
        Invariant.Holds(
            "printing: a release can be taken back unless its file is being printed",
            reply.IsSuccess != isPrinting,
            $"{reply}"
        );
        if (reply.IsSuccess)
        {
            world.Ledger.Update(upload with { Released = world.Ledger.CountUsedRelease(upload.Name) });
        }

        return reply.Outcome;
    }
}

/// <summary>Staff look up a PIN that its sender has lost.</summary>
[Step("help desk", "POST /api/print/desk/files/{fileId}/pin", Weight = 4)]
internal sealed record ShowPin(Document Document) : FileStep(Document)
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var shown = (await world.Staff.PostAsync($"{world.GetDeskPath(Document)}/pin")).Required().Json.Text("pin");
        Invariant.Agree(
            "views: the help desk shows a file's PIN",
            $"{Document}",
            ("its sender", GetUpload(world).Pin),
            ("the desk", shown)
        );
        return Outcome.NoEffect;
    }
}

/// <summary>Staff add three sheets to a member's allowance, or deduct three.</summary>
[Step("limits", "POST /api/print/members/by-id/{memberId}/grants", Weight = 20)]
internal sealed record GrantSheets(Person Person, bool Deducts) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.MayPrint(Person) && world.FindMember(Person)!["left"] is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var member = world.FindMember(Person)!;
        var sheets = Deducts ? -3 : 3;
        var reply = await world.Staff.PostAsync(
            $"{world.GetMemberPath(Person)}/grants",
            new { sheets, requestId = Guid.NewGuid() }
        );
        var isValid = !Deducts || member.Number("left") + sheets >= 0;
        Invariant.Holds(
            "printing: staff can deduct only the sheets that are left",
            reply.IsSuccess == isValid,
            $"{member}: {reply}"
        );
        if (reply.IsSuccess)
        {
            world.Ledger.Credits = world.Ledger.Credits.Add(new(member.Text("id"), world.Now, sheets));
        }

        return reply.Outcome;
    }
}

/// <summary>Staff set a member's own limits.</summary>
[Step("limits", "PUT /api/print/members/by-id/{memberId}/limit", Weight = 20)]
internal sealed record SetLimit(Person Person, Limit Limit) : Step<ShopWorld>
{
    protected override bool IsPossibleIn(ShopWorld world) => world.FindMember(Person) is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var limits = Limits.Of(Limit);
        world.Decisions.About(Person);
        world.Decisions.Decide(Person, "monthly limit", "daily limit");
        world.Expect(() =>
            Invariant.Agree(
                "views: a limit is as staff set it",
                $"{Person}",
                ("staff", limits),
                ("the list", Limits.ReadOwn(world.FindMember(Person)!))
            )
        );
        return (await world.Staff.PutAsync($"{world.GetMemberPath(Person)}/limit", limits)).Required().Outcome;
    }
}

/// <summary>Staff set the limits of the members who have none of their own.</summary>
[Step("limits", "PUT /api/print/member-limit")]
internal sealed record SetGeneralLimit(Limit Limit) : Step<ShopWorld>
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        world.Decisions.About("everyone");
        (await world.Staff.PutAsync("/api/print/member-limit", Limits.Of(Limit))).Required();
        var shown = Limits.Read(await world.Staff.GetJsonAsync("/api/print/member-limit"));
        Invariant.Agree(
            "views: a limit is as staff set it",
            "everyone",
            ("staff", Limits.Of(Limit)),
            ("the page", shown)
        );
        return Outcome.Done;
    }
}

/// <summary>Staff change what guests may print. The total is less than two guests' limits.</summary>
[Step("limits", "PUT /api/print/guests")]
internal sealed record SetGuestPrinting(GuestPolicy Policy) : Step<ShopWorld>
{
    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var perDevice = Policy is GuestPolicy.Strict ? 3 : 8;
        var settings = new GuestSettings(
            Policy is not GuestPolicy.Off,
            perDevice,
            SheetsPerAddress: 100,
            SheetsInTotal: perDevice + 2
        );
        world.Decisions.About("guests");
        world.Expect(() =>
        {
            var shown = world.Guests["settings"].Deserialize<GuestSettings>(JsonSerializerOptions.Web);
            Invariant.Agree("views: a limit is as staff set it", "guests", ("staff", settings), ("the page", shown));
        });
        (await world.Staff.PutAsync("/api/print/guests", settings)).Required();
        world.Guests = await world.Staff.GetJsonAsync("/api/print/guests");
        return Outcome.Done;
    }
}
