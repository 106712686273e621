namespace Actors.Printing.Tests.Simulation;

/// <summary>Notes when the rest of a print is no longer wanted. What came out of it is paid for all the same.</summary>
internal sealed class Withdrawals(ShopWorld world)
{
    private Ledger Ledger => world.Ledger;

    /// <summary>The times at which a print is withdrawn if nothing else happens.</summary>
    public IEnumerable<DateTimeOffset> Deadlines =>
        Ledger
            .Prints.Where(IsAwaited)
            .Select(GetDeparture)
            .Concat(Ledger.Prints.Where(print => print.IsIdle).Select(print => Ledger.Get(print.Upload).ExpiresAt));

    /// <summary>Returns whether a print's job still waits for its terminal, or for the paper of its first sheet.</summary>
    public bool IsInWaitingJob(Print print) =>
        print is { IsOpen: true, BeganAt: null } or { IsOpen: true, Stage: Stage.Stopped }
        && Ledger.GetJob(print).TrueForAll(other => other.Told == 0);

    /// <summary>Withdraws one print. If its job has begun, the files after it wait again, as a job of their own.</summary>
    public void Withdraw(Print print)
    {
        if (!print.IsOpen)
        {
            return;
        }

        var later = Ledger.GetJob(print).SkipWhile(other => other.Id != print.Id).Skip(1).ToList();
        Ledger.Update(print with { IsWithdrawn = true });

        // The visitor of a silent terminal may have left long ago, so her wait does not begin anew.
        var isSilent = print.Stage is Stage.Silent;
        world.WaitsForTimers |= isSilent;
        Ledger.Update(
            other => other is { IsOpen: true, BeganAt: not null } && later.Contains(other),
            other =>
                other with
                {
                    Job = $"after {print.Id}",
                    Stage = Stage.Waiting,
                    At = isSilent ? other.At : world.Now,
                    BeganAt = null,
                }
        );
    }

    /// <summary>Withdraws what is left of the jobs that have one of these prints.</summary>
    public void WithdrawJobs(Predicate<Print> isChosen)
    {
        var prints = Ledger.Prints.FindAll(isChosen).SelectMany(Ledger.GetJob).ToList();
        Ledger.Update(print => print.IsOpen && prints.Contains(print), print => print with { IsWithdrawn = true });
    }

    /// <summary>Withdraws a print that its visitor has asked for again, with its job unless that is coming out.</summary>
    public void Replace(string id)
    {
        var print = Ledger.GetPrint(id);
        if (print is { IsWaiting: true, BeganAt: not null })
        {
            Withdraw(print);
        }
        else if (print.IsOpen)
        {
            WithdrawJobs(print.Equals);
        }
    }

    /// <summary>Withdraws what must not come out unattended: its visitor has left, or it may not be printed.</summary>
    public void ApplyStandingReasons()
    {
        WithdrawJobs(print => IsAwaited(print) && GetDeparture(print) < world.Now);
        while (Ledger.Prints.FindLast(print => print.IsIdle && !MayBePrinted(Ledger.Get(print.Upload))) is { } barred)
        {
            Withdraw(barred);
        }
    }

    /// <summary>An erasure deletes the files, and then cancels each job that still has one, even if it is printing.</summary>
    public void WithdrawErased()
    {
        ApplyStandingReasons();
        WithdrawJobs(print => !print.IsWithdrawn && world.Erased.Contains(print.Account));
    }

    private bool MayBePrinted(Upload upload) => world.IsLive(upload) && (!upload.IsGuest || world.AllowsGuests);

    /// <summary>The Windows terminal begins each file of a job by itself.</summary>
    private bool IsAwaited(Print print) => print is { IsOpen: true, BeganAt: null } || IsInWaitingJob(print);

    /// <summary>
    /// Returns when a visitor leaves: after 30 minutes, after 10 in front of an offline terminal, or 5 after a PIN for
    /// which the Windows terminal has printed nothing.
    /// </summary>
    private DateTimeOffset GetDeparture(Print print)
    {
        if (print.Job is null)
        {
            return print.At.AddMinutes(5);
        }

        var outageStart = new[] { print.At, Ledger.SeenAt.GetValueOrDefault(print.Terminal) }.Max();
        var afterOutage = world.GetDevice(print.Terminal).IsConnected
            ? DateTimeOffset.MaxValue
            : outageStart.AddMinutes(10);
        return new[] { print.At.AddMinutes(30), afterOutage }.Min();
    }
}
