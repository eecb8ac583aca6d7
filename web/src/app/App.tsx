import { QueryClientProvider } from '@tanstack/react-query';
import { useState } from 'react';
import { BrowserRouter, Route, Routes } from 'react-router';
import { LoginPage } from '../features/session/LoginPage';
import { SignedInPage } from '../features/session/SignedInPage';
import { routerBase } from '../shared/lib/base';
import { ErrorBoundary } from '../shared/ui/ErrorBoundary';
import { LiveRegion } from '../shared/ui/LiveRegion';
import { lazyPage } from '../shared/ui/lazyPage';
import { NotFoundPage } from './NotFoundPage';
import { newQueryClient } from './queryClient';
import { RequireSession } from './RequireSession';
import { Shell } from './Shell';

const OverviewPage = lazyPage(() => import('../features/overview/OverviewPage'));
const AgentsPage = lazyPage(() => import('../features/agents/AgentsPage'));
const AgentPage = lazyPage(() => import('../features/agent/AgentPage'));
const FleetsPage = lazyPage(() => import('../features/fleets/FleetsPage'));
const FleetPage = lazyPage(() => import('../features/fleets/FleetPage'));
const StatusPage = lazyPage(() => import('../features/fleets/StatusPage'));
const VolumePage = lazyPage(() => import('../features/volume/VolumePage'));
const BlueprintsPage = lazyPage(() => import('../features/blueprints/BlueprintsPage'));
const CataloguePage = lazyPage(() => import('../features/catalogue/CataloguePage'));
const CatalogueEntryPage = lazyPage(() => import('../features/catalogue/CatalogueEntryPage'));
const BlueprintPage = lazyPage(() => import('../features/blueprints/BlueprintPage'));
const RolloutsPage = lazyPage(() => import('../features/rollouts/RolloutsPage'));
const RolloutPage = lazyPage(() => import('../features/rollouts/RolloutPage'));
const CommitsPage = lazyPage(() => import('../features/gitops/CommitsPage'));
const CommitPage = lazyPage(() => import('../features/rollouts/CommitPage'));
const PoliciesPage = lazyPage(() => import('../features/policies/PoliciesPage'));
const WindowsPage = lazyPage(() => import('../features/windows/WindowsPage'));
const ReleasesPage = lazyPage(() => import('../features/releases/ReleasesPage'));
const ReleasePage = lazyPage(() => import('../features/releases/ReleasePage'));
const ArtifactsPage = lazyPage(() => import('../features/artifacts/ArtifactsPage'));
const InstallPage = lazyPage(() => import('../features/install/InstallPage'));
const GitopsPage = lazyPage(() => import('../features/gitops/GitopsPage'));
const NotificationsPage = lazyPage(() => import('../features/notifications/NotificationsPage'));
const ConnectionsPage = lazyPage(() => import('../features/connections/ConnectionsPage'));
const SystemPage = lazyPage(() => import('../features/system/SystemPage'));
const RunbookPage = lazyPage(() => import('../features/runbooks/RunbookPage'));
const AuditPage = lazyPage(() => import('../features/audit/AuditPage'));
const UsersPage = lazyPage(() => import('../features/people/UsersPage'));
const SessionsPage = lazyPage(() => import('../features/people/SessionsPage'));
const TokensPage = lazyPage(() => import('../features/people/TokensPage'));
const ProgramPage = lazyPage(() => import('../features/session/ProgramPage'));

export function App() {
  const [client] = useState(newQueryClient);
  return (
    <ErrorBoundary>
      <QueryClientProvider client={client}>
        <BrowserRouter basename={routerBase}>
          <Routes>
            <Route path="/login" element={<LoginPage />} />
            <Route path="/signed-in" element={<SignedInPage />} />
            <Route
              element={
                <RequireSession>
                  <Shell />
                </RequireSession>
              }
            >
              <Route path="/" element={<OverviewPage />} />
              <Route path="/agents" element={<AgentsPage />} />
              <Route path="/agents/:id" element={<AgentPage />} />
              <Route path="/fleets" element={<FleetsPage />} />
              <Route path="/fleets/:name" element={<FleetPage />} />
              <Route path="/status" element={<StatusPage />} />
              <Route path="/volume" element={<VolumePage />} />
              <Route path="/blueprints" element={<BlueprintsPage />} />
              <Route path="/blueprints/:name" element={<BlueprintPage />} />
              <Route path="/catalogue" element={<CataloguePage />} />
              <Route path="/catalogue/:name" element={<CatalogueEntryPage />} />
              <Route path="/rollouts" element={<RolloutsPage />} />
              <Route path="/rollouts/:id" element={<RolloutPage />} />
              <Route path="/commits" element={<CommitsPage />} />
              <Route path="/commits/:sha" element={<CommitPage />} />
              <Route path="/policies" element={<PoliciesPage />} />
              <Route path="/windows" element={<WindowsPage />} />
              <Route path="/releases" element={<ReleasesPage />} />
              <Route path="/releases/:distribution/:version" element={<ReleasePage />} />
              <Route path="/artifacts" element={<ArtifactsPage />} />
              <Route path="/install" element={<InstallPage />} />
              <Route path="/gitops" element={<GitopsPage />} />
              <Route path="/notifications" element={<NotificationsPage />} />
              <Route path="/connections" element={<ConnectionsPage />} />
              <Route path="/system" element={<SystemPage />} />
              <Route path="/runbooks/:name?" element={<RunbookPage />} />
              <Route path="/audit" element={<AuditPage />} />
              <Route path="/users" element={<UsersPage />} />
              <Route path="/sessions" element={<SessionsPage />} />
              <Route path="/tokens" element={<TokensPage />} />
              <Route path="/program" element={<ProgramPage />} />
              <Route path="*" element={<NotFoundPage />} />
            </Route>
          </Routes>
        </BrowserRouter>
        <LiveRegion />
      </QueryClientProvider>
    </ErrorBoundary>
  );
}
