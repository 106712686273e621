namespace Actors.Api.Auth;

/// <summary>Validates the roles that an administrator gives to a staff member.</summary>
internal sealed class RoleAssignmentValidator(AccessCatalog access, CampaignLimitValidator campaigns, TimeProvider time)
{
    /// <summary>Validates the assignments. An empty list is valid.</summary>
    /// <param name="current">The account's roles. They may keep a past expiry and deleted campaigns.</param>
    /// <exception cref="ProblemException">An assignment is invalid.</exception>
    public async Task EnsureValidAsync(
        IReadOnlyList<RoleAssignment> assignments,
        CancellationToken cancellationToken,
        IReadOnlyList<RoleAssignment>? current = null
    )
    {
        var assigned = new HashSet<string>(StringComparer.Ordinal);
        foreach (var assignment in assignments)
        {
            // JSON can contain null anywhere. A missing list is rejected, because it must not grant all campaigns.
            if (assignment is not { Role: not null, Campaigns: not null })
            {
                throw ProblemException.ForField(
                    "roles",
                    Translatable("Each role needs 'role' and 'campaigns'. For all events, send an empty list.")
                );
            }

            if (access.FindRole(assignment.Role) is not { } role)
            {
                var names = string.Join(", ", access.Roles.Select(known => known.Name));
                throw ProblemException.ForField("roles", Translatable("'role' must be one of: {values}.", names));
            }

            if (!assigned.Add(role.Name))
            {
                throw ProblemException.ForField(
                    "roles",
                    Translatable("The role {role} is listed twice. List it once.", role.Name)
                );
            }

            if (assignment.Campaigns.Count > 0 && !access.CanBeLimited(role))
            {
                throw ProblemException.ForField(
                    "roles",
                    Translatable("The role {role} cannot be limited to events.", role.Name)
                );
            }

            var held = current?.FirstOrDefault(other => other.Role == role.Name);
            if (assignment.ExpiresAt <= time.GetUtcNow() && assignment.ExpiresAt != held?.ExpiresAt)
            {
                throw ProblemException.ForField(
                    "roles",
                    Translatable("The role “{role}” has expired. Remove it, or choose a later date.", role.Description)
                );
            }

            await campaigns.EnsureValidAsync(assignment.Campaigns, cancellationToken, held?.Campaigns, field: "roles");
        }
    }
}
