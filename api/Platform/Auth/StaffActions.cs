namespace Actors.Api.Auth;

/// <summary>
/// The guard through which services do everything that staff and API clients ask for. A read starts with
/// <see cref="Authorize"/>, and a change runs inside <see cref="RunAsync"/>.
/// </summary>
public sealed class StaffActions(AuditTrail audit, PollCache cache)
{
    /// <summary>Throws unless the caller has this scope or the admin scope.</summary>
    /// <exception cref="ProblemException">The caller lacks the scope.</exception>
    public StaffAccess Authorize(Caller caller, string scope) =>
        caller.HasScope(scope) ? new StaffAccess(caller, audit) : throw CreateDenial(caller, scope);

    /// <summary>Throws unless the caller has this scope for at least one campaign.</summary>
    /// <exception cref="ProblemException">The caller lacks the scope.</exception>
    public StaffAccess AuthorizeForAnyCampaign(Caller caller, string scope) =>
        caller.HasScopeForAnyCampaign(scope) ? new StaffAccess(caller, audit) : throw CreateDenial(caller, scope);

    /// <summary>
    /// Runs an administrative action if the caller has the scope. Before returning, it writes the caller, IP address
    /// and outcome to the audit log, and clears the console's cached lists.
    /// </summary>
    /// <param name="about">The target of the action, such as the id of a terminal.</param>
    /// <param name="describe">Describes the resource that the action created; null if it creates none.</param>
    /// <exception cref="ProblemException">The caller lacks the scope, or the action was rejected.</exception>
    public async Task<T> RunAsync<T>(
        Caller caller,
        AuditAction action,
        string scope,
        AuditDetails about,
        Func<Task<T>> operation,
        Func<T, AuditDetails>? describe = null
    )
    {
        var outcome = StatusCodes.Status500InternalServerError;
        try
        {
            Authorize(caller, scope);
            ActAs(caller);
            var result = await operation();
            if (describe is null)
            {
                outcome = StatusCodes.Status200OK;
            }
            else
            {
                about = describe(result).Concerning(about.Subjects);
                outcome = StatusCodes.Status201Created;
            }

            return result;
        }
        catch (Exception exception)
        {
            outcome = GetOutcome(exception);
            MarkAsAudited(exception);
            throw;
        }
        finally
        {
            var isAuthorized = caller.HasScope(scope);
            if (isAuthorized)
            {
                // An action that failed may have made a part of its changes.
                cache.Invalidate(caller);
            }

            await audit.AddActionAsync(caller, action, isAuthorized, outcome, about);
        }
    }

    /// <summary>
    /// Audits the start of an authorized import that takes several batches. Its own event comes at its end, and so would
    /// be missing if the process were killed.
    /// </summary>
    public async Task RecordStartAsync(Caller caller, AuditAction action, int rowCount, AuditDetails about)
    {
        if (rowCount > BulkWriteSize.Small)
        {
            await audit.AddActionAsync(caller, action, isAuthorized: true, StatusCodes.Status200OK, about);
        }
    }

    /// <summary>
    /// Runs a frequent operation, such as sending a message, if the caller has the scope. Calls by authorized API
    /// clients are not audited. Calls from the console and calls without the scope are.
    /// </summary>
    public Task<T> RunRoutineAsync<T>(
        Caller caller,
        AuditAction action,
        string scope,
        AuditDetails about,
        Func<Task<T>> operation
    ) => caller.IsConsole || !caller.HasScope(scope) ? RunAsync(caller, action, scope, about, operation) : operation();

    /// <summary>
    /// Runs a frequent operation, such as creating a certificate, if the caller has the scope. An API client's first
    /// successful call gets its own audit row. Its later calls are only counted, in a summary row.
    /// </summary>
    /// <param name="collection">
    /// What the operation acts on, such as a campaign's slug. Calls are counted separately for each value.
    /// </param>
    public async Task<T> RunCountedAsync<T>(
        Caller caller,
        AuditAction action,
        string scope,
        AuditDetails collection,
        AuditDetails about,
        Func<Task<T>> operation
    )
    {
        if (caller.IsConsole || !caller.HasScope(scope))
        {
            return await RunAsync(caller, action, scope, about, operation);
        }

        try
        {
            ActAs(caller);
            var result = await operation();
            await audit.AddAccessAsync(caller, action, collection);
            return result;
        }
        catch (Exception exception)
        {
            MarkAsAudited(exception);
            await audit.AddAsync(caller, action, GetOutcome(exception), about);
            throw;
        }
    }

    /// <summary>Names the caller in histories. An action within another, such as an import, stays a part of it.</summary>
    private static void ActAs(Caller caller) =>
        ActorContext.Set(caller.ToActor() with { Via = ActorContext.Current.Via });

    private static ProblemException CreateDenial(Caller caller, string scope) =>
        new(Problem.MissingScope, caller.ExplainMissingScope(scope));

    /// <summary>Some error formats report errors with status 200. They count as 400, to show as failures.</summary>
    private static int GetOutcome(Exception exception) =>
        Math.Max(ProblemServices.GetStatusCode(exception), StatusCodes.Status400BadRequest);

    private static void MarkAsAudited(Exception exception)
    {
        if (exception is ProblemException rejection)
        {
            rejection.IsAudited = true;
        }
    }
}
