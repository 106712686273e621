namespace Actors.Mail;

/// <summary>Notes in a record that its email has failed, because the queue forgets an email after a while.</summary>
/// <remarks>A record that shows an email as sent needs one. Register it as a singleton in <c>AddStores</c>.</remarks>
public interface IMailFailureRecorder
{
    /// <summary>
    /// Returns the statement that runs in the transaction in which the queue gives an email up, or
    /// <see cref="SqlStatement.None"/> for an email of another kind.
    /// </summary>
    /// <param name="mailId">See <see cref="OutgoingMail.Id"/>.</param>
    /// <param name="condition">A query that must find a row for the statement to change anything.</param>
    SqlStatement Record(string mailId, SqlStatement condition);
}
