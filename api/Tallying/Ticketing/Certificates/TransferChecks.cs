namespace Actors.Api.Tallying.Ticketing;

/// <summary>Keeps commands for a former holder's certificate from following it to the new holder's.</summary>
internal static class TransferChecks
{
    /// <exception cref="ProblemException">The ticket has been transferred to another person.</exception>
    public static async Task EnsureNotTransferredAsync(this TicketStore ticketStore, Guid certificate)
    {
        if (await ticketStore.IsTransferredAsync(certificate, CancellationToken.None))
        {
            throw new ProblemException(TallyProblems.CertificateTransferred);
        }
    }
}
