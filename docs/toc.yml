- name: Tutorial
  href: tutorial.md
- name: The five specifications
  href: specifications.md
- name: Compared with pretix and PaperCut
  href: comparisons.md
- name: Connect a citizen portal
  href: how-to/portal.md
- name: Migrate from print-api or work-in-france
  href: how-to/migrate.md
- name: Events
  items:
    - name: Organise an event
      href: how-to/organise-an-event.md
    - name: Import attendees
      href: how-to/import.md
    - name: Work with attendees
      href: how-to/attendees.md
    - name: Sign-up
      href: how-to/sign-up.md
    - name: Sessions
      href: how-to/sessions.md
    - name: Door guide
      href: how-to/door-guide.md
    - name: Door guide in French
      href: how-to/door-guide.fr.md
    - name: The scanner
      href: how-to/scanner.md
    - name: Doors without internet
      href: how-to/offline-doors.md
    - name: Entry rules
      href: how-to/entry-rules.md
    - name: Cards and season passes
      href: how-to/passes.md
    - name: Tickets
      href: how-to/tickets.md
    - name: Other shops' tickets
      href: how-to/barcodes.md
    - name: Connect pretix
      href: how-to/pretix.md
    - name: Badges
      href: how-to/badges.md
    - name: Badges at check-in
      href: how-to/badge-printing.md
    - name: After the event
      href: how-to/after-the-event.md
    - name: Check-in for programmers
      href: how-to/tallying.md
    - name: Entry rules for programmers
      href: how-to/entry-rules-api.md
    - name: Build your own reader
      href: how-to/own-reader.md
- name: Other modules
  items:
    - name: Printing
      href: how-to/printing.md
    - name: Printing by email
      href: how-to/print-by-email.md
    - name: Printing with the API
      href: how-to/printing-api.md
    - name: Meetings
      href: how-to/meetings.md
    - name: Meetings with the API
      href: how-to/meetings-api.md
    - name: Notifications
      href: how-to/notifications.md
    - name: Notifications with the API
      href: how-to/notifications-api.md
    - name: Permits
      href: how-to/permits.md
    - name: Dossiers
      href: how-to/dossiers.md
    - name: Permits with the API
      href: how-to/permits-api.md
    - name: Reports
      href: how-to/reports.md
    - name: Webhooks
      href: how-to/webhooks.md
    - name: Generate a client
      href: how-to/clients.md
    - name: Publik
      href: how-to/publik.md
    - name: Requests about personal data
      href: how-to/data-requests.md
- name: Operate
  items:
    - name: Run Actors
      href: operate/README.md
    - name: Install on a server
      href: ../deploy/README.md
    - name: Install a print kiosk
      href: ../deploy/kiosk/README.md
    - name: Staff accounts
      href: operate/accounts.md
    - name: Single sign-on
      href: operate/single-sign-on.md
    - name: Your organisation
      href: operate/organisation.md
    - name: Proxies and private authorities
      href: operate/network.md
    - name: Backup
      href: operate/backup.md
    - name: Survive the loss of the machine
      href: operate/recovery.md
    - name: Upgrade
      href: operate/upgrade.md
    - name: Privacy
      href: operate/privacy.md
    - name: Security
      href: operate/security.md
    - name: Limit access
      href: operate/limit-access.md
    - name: Monitoring
      href: operate/monitoring.md
    - name: Troubleshooting
      href: operate/faults.md
    - name: Clusters
      href: operate/cluster.md
    - name: Database replicas
      href: operate/replicas.md
    - name: Sizing
      href: operate/sizing.md
    - name: Containers
      href: operate/containers.md
    - name: Kubernetes
      href: operate/kubernetes.md
- name: Reference
  items:
    - name: API conventions
      href: reference/api.md
    - name: Settings
      href: reference/settings.md
    - name: Roles, accounts and sign-in
      href: reference/access.md
    - name: Limits
      href: reference/limits.md
    - name: Check-in rules and figures
      href: reference/check-in.md
    - name: Operations
      href: reference/operations.md
    - name: Backups, restores and failovers
      href: reference/backups.md
    - name: How imports read cells
      href: reference/import-cells.md
    - name: History entries
      href: reference/history.md
    - name: Threat model
      href: reference/threats.md
    - name: Personal data
      href: reference/personal-data.md
    - name: Hubs of the modules
      href: reference/module-hubs.md
    - name: Printing rules
      href: reference/printing.md
    - name: Meeting rules
      href: reference/meetings.md
    - name: Notification rules
      href: reference/notifications.md
    - name: Rules of permits and dossiers
      href: reference/permits.md
    - name: Templates of permit emails
      href: reference/mail-templates.md
    - name: Glossary
      href: reference/glossary.md
    - name: Rules of entry, sessions and sign-up
      href: reference/entry-and-sessions.md
    - name: Scanner snapshot
      href: reference/scanner-snapshot.md
    - name: Reader protocol
      href: reference/reader-protocol.md
    - name: Performance
      href: reference/performance.md
    - name: Benchmarks
      href: ../bench/README.md
- name: Contribute
  items:
    - name: Contributing
      href: ../CONTRIBUTING.md
    - name: Architecture
      href: architecture.md
    - name: Design
      href: design.md
      items:
        - name: Tallying
          href: ../grains/Tallying/design.md
        - name: Printing
          href: ../grains/Printing/design.md
        - name: Meetings
          href: ../grains/Meetings/design.md
        - name: Notifications
          href: ../grains/Notifications/design.md
        - name: Permits
          href: ../grains/Permits/design.md
        - name: Platform
          href: ../grains/Platform/design.md
    - name: Recipes
      href: contribute/recipes.md
    - name: Tests
      href: contribute/tests.md
    - name: Add a module
      href: contribute/add-a-module.md
    - name: Make a release
      href: contribute/release.md
    - name: Translating
      href: translating.md
    - name: Report a vulnerability
      href: ../SECURITY.md
