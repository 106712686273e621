namespace Actors.Api.Tallying.Attendees;

/// <summary>Exports a campaign's attendance.</summary>
internal sealed class AttendanceExportService(
    AttendanceStore store,
    AttendeeListReader lists,
    AttendanceExportLimiter exportLimiter,
    ActionLimiter actionLimiter,
    CampaignActions actions
)
{
    /// <summary>Prepares the attendance export. It is audited because it contains personal data.</summary>
    /// <param name="filters">Without a status or a filter for passes, the export lists the attendees who came.</param>
    /// <returns>A file that the caller must dispose.</returns>
    public async Task<AttendanceFile> ExportAttendanceAsync(
        Caller caller,
        string slug,
        AttendeeQuery filters,
        Language language,
        CancellationToken cancellationToken
    )
    {
        AttendanceFile? file = null;
        try
        {
            return await actions.RunAsync(
                caller,
                TallyAudit.ExportAttendance,
                slug,
                Needs.Read | Needs.AnyState,
                async _ =>
                {
                    var status = string.IsNullOrEmpty(filters.Pass) ? AttendeeStatuses.Came : AttendeeStatuses.All;
                    var filter = await lists.CreateFilterAsync(caller, slug, filters, status);
                    await actionLimiter.CountExportAsync(caller, cancellationToken);
                    await lists.WaitUntilCurrentAsync(slug, cancellationToken);
                    file = await AttendanceFile.CreateAsync(
                        store,
                        exportLimiter,
                        caller,
                        slug,
                        filter,
                        language,
                        cancellationToken
                    );
                    return file;
                }
            );
        }
        catch
        {
            // Writing the audit event can fail after the file was created. Its lease would then never be released.
            file?.Dispose();
            throw;
        }
    }
}
