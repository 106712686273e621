using Actors.Notifications;
using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Deletes personal printers with their jobs, notifications and devices.</summary>
public sealed class PrinterEraser
{
    private readonly PrinterStore _printers;
    private readonly UserDataStore _notifications;
    private readonly ErasureStore _erasures;
    private readonly IGrainFactory _grains;

    internal PrinterEraser(
        PrinterStore printers,
        UserDataStore notifications,
        ErasureStore erasures,
        IGrainFactory grains
    )
    {
        _printers = printers;
        _notifications = notifications;
        _erasures = erasures;
        _grains = grains;
    }

    public Task EraseAsync(IReadOnlyCollection<PersonalPrinter> printers, CancellationToken cancellationToken) =>
        FanOut.ForEachSequentiallyAsync(
            printers,
            printer => EraseOneAsync(printer, cancellationToken),
            cancellationToken
        );

    private async Task EraseOneAsync(PersonalPrinter printer, CancellationToken cancellationToken)
    {
        // The printer's row is the only link to its notifications, so it is deleted last.
        var user = printer.NotificationUserId;
        var isErased =
            await _notifications.DeleteDirectMessagesAsync(user, cancellationToken)
            && await _grains.GetUserGrain(user).EraseAsync();
        if (!isErased)
        {
            await _erasures.RequestAsync("notification-user", user, cancellationToken);
        }

        await _printers.DeleteAsync(printer.Id, cancellationToken);
    }
}
